// Activities in which several settings act on one pod. `shares` has the seconds that each should get of the time.
import { apply, DELAY, gone, idle, job, pod, ready, shell, status, template, workload } from './steps.ts';

const STARTUP = 'startupProbe.initialDelaySeconds';
const LIVENESS = 'livenessProbe.initialDelaySeconds';
const POST_START = 'lifecycle.postStart';
const PRE_STOP = 'lifecycle.preStop';
const GRACE = 'terminationGracePeriodSeconds';

const probe = (initialDelaySeconds, command = 'true', more = {}) => ({
  exec: { command: [command] },
  initialDelaySeconds,
  periodSeconds: 2,
  ...more,
});
const failing = (initialDelaySeconds) => probe(initialDelaySeconds, 'false', { failureThreshold: 1 });
const hook = (name, seconds) => ({ lifecycle: { [name]: { exec: { command: ['sleep', String(seconds)] } } } });
const init = (seconds) => shell(`sleep ${seconds}`, { name: 'init' });
const sidecar = (container) => ({ ...container, name: 'sidecar', restartPolicy: 'Always' });
/** It ignores SIGTERM. */
const stubborn = (more = {}) => shell('sleep 9999', more);
const restarted = (restartCount) => status('pods/a', { containerStatuses: [{ restartCount }] });
const deleted = (specOf) => ({
  setup: (values) => [apply(pod(specOf(values))), ready(1)],
  steps: () => [{ delete: 'pods/a' }, gone('pods/a')],
});

export const combinations = {
  'init container, startup probe, shorter readiness delay, minReadySeconds': {
    settings: { command: [5, 11], [STARTUP]: [14, 22], [DELAY]: [3, 9], minReadySeconds: [8, 14] },
    steps: ({ command, minReadySeconds, ...values }) => {
      const probes = { startupProbe: probe(values[STARTUP]), readinessProbe: probe(values[DELAY]) };
      const spec = { initContainers: [init(command)], containers: [idle(probes)] };
      return [
        apply(workload('Deployment', { minReadySeconds }, spec)),
        status('deployments/a', { availableReplicas: 1 }),
      ];
    },
    // Both delays count from the start of the container.
    shares: (values) => ({ ...values, [DELAY]: 0 }),
  },
  'startup probe that fails for a while, readiness delay, minReadySeconds': {
    settings: { [DELAY]: [3, 9], minReadySeconds: [4, 10] },
    steps: ({ minReadySeconds, ...values }) => {
      const startupProbe = { exec: { command: ['test', '-e', '/tmp/up'] }, periodSeconds: 2, failureThreshold: 99 };
      const container = shell('sleep 20; touch /tmp/up; sleep 9999', {
        startupProbe,
        readinessProbe: probe(values[DELAY]),
      });
      return [
        apply(workload('Deployment', { minReadySeconds }, { containers: [container] })),
        status('deployments/a', { availableReplicas: 1 }),
      ];
    },
    shares: (values) => ({ ...values, [DELAY]: 0, 'readinessProbe.periodSeconds': 0 }),
  },
  'startup probe, longer readiness delay': {
    settings: { [STARTUP]: [4, 10], [DELAY]: [16, 24] },
    steps: (values) => [
      apply(
        pod({ containers: [idle({ startupProbe: probe(values[STARTUP]), readinessProbe: probe(values[DELAY]) })] }),
      ),
      ready(1),
    ],
    shares: (values) => ({ ...values, [STARTUP]: 0 }),
  },
  "sidecar's startup probe, init container, postStart hook": {
    settings: { [STARTUP]: [6, 12], command: [5, 9], [POST_START]: [10, 16] },
    steps: (values) => {
      const initContainers = [sidecar(idle({ startupProbe: probe(values[STARTUP]) })), init(values.command)];
      return [apply(pod({ initContainers, containers: [idle(hook('postStart', values[POST_START]))] })), ready(1)];
    },
    shares: (values) => values,
  },
  "readiness delay beside another container's startup probe": {
    settings: { [DELAY]: [14, 20], [STARTUP]: [6, 12] },
    steps: (values) => {
      const late = idle({ readinessProbe: probe(values[DELAY]) });
      return [apply(pod({ containers: [late, idle({ name: 'd', startupProbe: probe(values[STARTUP]) })] })), ready(1)];
    },
    shares: (values) => ({ ...values, [STARTUP]: 0 }),
  },
  "preStop hook, then a sidecar's grace period": {
    settings: { [PRE_STOP]: [5, 11], [GRACE]: [20, 30] },
    ...deleted((values) => ({
      [GRACE]: values[GRACE],
      initContainers: [sidecar(stubborn())],
      containers: [idle(hook('preStop', values[PRE_STOP]))],
    })),
    // The hook runs within the grace period.
    shares: (values) => ({ ...values, [GRACE]: values[GRACE] - values[PRE_STOP] }),
  },
  'preStop hook that outlasts the grace period': {
    settings: { [PRE_STOP]: [100, 120], [GRACE]: [10, 20] },
    ...deleted((values) => ({
      [GRACE]: values[GRACE],
      containers: [stubborn(hook('preStop', values[PRE_STOP]))],
    })),
    shares: (values) => ({ ...values, [PRE_STOP]: 0 }),
  },
  'startup probe, liveness delay, grace period': {
    settings: { [STARTUP]: [12, 18], [LIVENESS]: [3, 7], [GRACE]: [6, 12] },
    steps: (values) => {
      const probes = { startupProbe: probe(values[STARTUP]), livenessProbe: failing(values[LIVENESS]) };
      return [apply(pod({ [GRACE]: values[GRACE], containers: [stubborn(probes)] })), restarted(1)];
    },
    shares: (values) => ({ ...values, [LIVENESS]: 0 }),
  },
  'crashes with a back-off, then a readiness delay': {
    settings: { command: [4, 8], [DELAY]: [12, 18] },
    steps: (values) => {
      const script = `test -e /a/2 && exec sleep 9999; test -e /a/1 && touch /a/2; touch /a/1; sleep ${values.command}; exit 1`;
      const more = { readinessProbe: probe(values[DELAY]), volumeMounts: [{ name: 'a', mountPath: '/a' }] };
      return [apply(pod({ containers: [shell(script, more)], volumes: [{ name: 'a', emptyDir: {} }] })), ready(1)];
    },
    shares: (values) => ({ ...values, command: 2 * values.command }),
  },
  'toleration, preStop hook, grace period': {
    settings: { tolerationSeconds: [8, 16], [PRE_STOP]: [4, 8], [GRACE]: [16, 24] },
    setup: ({ tolerationSeconds, ...values }) => {
      const tolerations = [{ key: 'a', operator: 'Exists', effect: 'NoExecute', tolerationSeconds }];
      const containers = [stubborn(hook('preStop', values[PRE_STOP]))];
      return [apply(pod({ nodeName: 'node-1', tolerations, [GRACE]: values[GRACE], containers })), ready(1)];
    },
    steps: () => [{ run: 'taint node node-1 a:NoExecute' }, gone('pods/a')],
    shares: (values) => ({ ...values, [GRACE]: values[GRACE] - values[PRE_STOP] }),
  },
  "job with an init container, a sidecar's grace period and a ttl": {
    settings: { command: [4, 8], [GRACE]: [8, 14], ttlSecondsAfterFinished: [6, 12] },
    steps: ({ command, ttlSecondsAfterFinished, ...values }) => {
      const spec = {
        restartPolicy: 'Never',
        [GRACE]: values[GRACE],
        initContainers: [init(command), sidecar(stubborn())],
        containers: [shell(`sleep ${command}`)],
      };
      return [apply(job('', { ttlSecondsAfterFinished, template: template(spec) })), gone('jobs/a')];
    },
    shares: (values) => ({ ...values, command: 2 * values.command }),
  },
};
