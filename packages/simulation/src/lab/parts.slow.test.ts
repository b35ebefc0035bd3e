// Explanations, tested by experiment: with the same seed and another value of a setting, the part that names the
// setting changes as the value implies, and the measured time changes with it.
import { readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

async function play({ cluster, steps }, seed = 1) {
  const file = { title: 'test', cluster, steps };
  const text = JSON.stringify({ ...file, expect: [{ name: 'time', from: 'from', to: 'to' }] });
  const run = await simulate(readExperiment('test', text, true), {
    seed,
    profile: 'upstream',
    command: '',
    node: '',
    signal: new AbortController().signal,
    onStep: () => undefined,
    nextTurn: setImmediate,
  });
  expect(run.steps.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  const [{ observedMs, parts }] = run.expectations;
  const sumOf = (counts) => parts.filter(counts).reduce((sum, { ms }) => sum + ms, 0);
  const told = JSON.stringify(parts, undefined, 1);
  expect(sumOf(() => true)).toBe(observedMs);
  expect(
    sumOf(({ reason }) => reason === undefined),
    told,
  ).toBeLessThanOrEqual(Math.max(500, observedMs / 10));
  return { run, observedMs, parts, told, msOf: (setting) => sumOf((part) => part.setting === setting) };
}

/** The part of a period depends on its phase, which the seed decides. */
async function playOnAverage(experiment, seeds, setting) {
  const mean = { observedMs: 0, partMs: 0, told: '' };
  for (const seed of seeds) {
    const { observedMs, msOf, told } = await play(experiment, seed);
    mean.observedMs += observedMs / seeds.length;
    mean.partMs += msOf(setting) / seeds.length;
    mean.told += told;
  }
  return mean;
}

const within = '20m';
const from = (step) => ({ ...step, name: 'from' });
const to = (until) => ({ until, within, name: 'to' });
const labels = { app: 'a' };
const shell = (script, more = {}) => ({ name: 'c', image: 'busybox', command: ['sh', '-c', script], ...more });
const idle = (more) => shell('trap exit TERM; sleep 9999 & wait', more);
const pod = (spec) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', labels }, spec });
const template = (spec) => ({ metadata: { labels }, spec });
const workload = (kind, spec, podSpec = { containers: [idle()] }) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'a' },
  spec: { selector: { matchLabels: labels }, template: template(podSpec), ...spec },
});
const jobSpec = (script, spec) => ({
  template: template({ restartPolicy: 'Never', containers: [shell(script)] }),
  ...spec,
});
const job = (script, spec) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'a' },
  spec: jobSpec(script, spec),
});
const ready = (count) => ({ pods: 'app=a', ready: count });
const status = (object, fields) => ({ object, contains: { status: fields } });
const gone = (object) => ({ object, exists: false });
const exists = (file) => ({ exec: { command: ['test', '-e', file] } });
const applied = (object, condition) => ({ cluster: { nodes: 1 }, steps: [from({ apply: [object] }), to(condition)] });
const deleted = (spec) => ({
  cluster: { nodes: 1 },
  steps: [{ apply: [pod(spec)] }, { until: ready(1) }, from({ delete: 'pods/a' }), to(gone('pods/a'))],
});

const nodeDies = (flags, tolerationSeconds = 5) => ({
  cluster: { nodes: 2, kubeControllerManagerArg: flags },
  steps: [
    { run: 'cordon node-1' },
    {
      apply: [
        workload(
          'Deployment',
          {},
          {
            containers: [idle()],
            tolerations: [
              { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds },
            ],
          },
        ),
      ],
    },
    { until: ready(1) },
    { run: 'uncordon node-1' },
    from({ fault: 'kill-node', target: 'node-2' }),
    to({ ...ready(1), onNode: 'node-1' }),
  ],
});
const schedulerLeads = (flag) => ({
  cluster: { schedulers: 2, kubeSchedulerArg: [flag] },
  steps: [
    { wait: '9s' },
    from({ fault: 'kill', target: 'scheduler-leader' }),
    to({ leader: 'scheduler', changed: true }),
  ],
});

/**
 * `changeMs` is what the two values imply. A period has none, because its part depends on when the cause falls into it.
 * `slackMs` is what the periods around the wait may add or take.
 */
const cases = [
  {
    setting: '--node-monitor-grace-period',
    values: [20, 40],
    changeMs: 20_000,
    of: (s) => nodeDies([`node-monitor-grace-period=${s}s`]),
  },
  {
    setting: '--node-monitor-period',
    values: [1, 17],
    of: (s) => nodeDies([`node-monitor-period=${s}s`, 'node-monitor-grace-period=20s']),
    slackMs: 17_000,
  },
  {
    setting: 'tolerationSeconds',
    values: [5, 25],
    changeMs: 20_000,
    of: (s) => nodeDies(['node-monitor-grace-period=20s'], s),
  },
  {
    setting: '--node-eviction-rate',
    values: [0.2, 0.05],
    changeMs: 15_000,
    of: (rate) => ({
      cluster: { nodes: 5, kubeControllerManagerArg: [`node-eviction-rate=${rate}`, 'node-monitor-grace-period=20s'] },
      steps: [
        from({ fault: 'kill-node', target: 'node-1,node-2' }),
        to({ run: 'get nodes -o jsonpath={..taints[*].effect}', matches: 'NoExecute.*NoExecute' }),
      ],
    }),
  },
  {
    setting: '--leader-elect-lease-duration',
    values: [15, 45],
    changeMs: 30_000,
    of: (s) => schedulerLeads(`leader-elect-lease-duration=${s}s`),
    slackMs: 4_400,
  },
  {
    setting: '--leader-elect-retry-period',
    values: [0.2, 8],
    of: (s) => schedulerLeads(`leader-elect-retry-period=${s}s`),
    slackMs: 8_000,
  },
  {
    setting: '--leader-elect-renew-deadline',
    values: [5, 12],
    // The attempt to release the Lease hangs for half the deadline more.
    changeMs: 10_500,
    of: (s) => ({
      cluster: { kubeSchedulerArg: [`leader-elect-renew-deadline=${s}s`] },
      steps: [from({ fault: 'kill', target: 'store' }), to({ fact: 'scheduler exited' })],
    }),
  },
  {
    setting: '--election-timeout',
    values: [1000, 6000],
    of: (ms) => ({
      cluster: { stores: 3, etcdArg: [`election-timeout=${ms}`] },
      steps: [from({ fault: 'kill', target: 'store-leader' }), to({ leader: 'store', changed: true })],
    }),
  },
  {
    setting: '--request-timeout',
    values: [8, 20],
    changeMs: 12_000,
    of: (s) => ({
      cluster: { kubeApiserverArg: [`request-timeout=${s}s`] },
      steps: [from({ fault: 'kill', target: 'store' }), to({ fact: 'a write got 504' })],
    }),
  },
  {
    setting: '--kube-api-qps',
    values: [10, 5],
    changeMs: 6_000,
    of: (qps) => ({
      cluster: { kubeControllerManagerArg: [`kube-api-qps=${qps}`, 'kube-api-burst=20'] },
      steps: [
        from({ apply: [workload('ReplicaSet', { replicas: 78 })] }),
        to(status('replicasets/a', { replicas: 78 })),
      ],
    }),
  },
  {
    setting: '--namespace-deletion-delay',
    values: [5, 15],
    changeMs: 10_000,
    of: (s) => ({
      cluster: { kubeControllerManagerArg: [`namespace-deletion-delay=${s}s`] },
      steps: [{ run: 'create namespace a' }, from({ delete: 'namespaces/a' }), to(gone('namespaces/a'))],
    }),
  },
  {
    setting: 'readinessProbe.initialDelaySeconds',
    values: [6, 16],
    changeMs: 10_000,
    of: (initialDelaySeconds) =>
      applied(pod({ containers: [idle({ readinessProbe: { ...exists('/'), initialDelaySeconds } })] }), ready(1)),
  },
  {
    setting: 'readinessProbe.successThreshold × periodSeconds',
    values: [3, 5],
    changeMs: 8_000,
    of: (successThreshold) =>
      applied(
        pod({ containers: [idle({ readinessProbe: { ...exists('/'), periodSeconds: 4, successThreshold } })] }),
        ready(1),
      ),
  },
  {
    setting: 'startupProbe.periodSeconds',
    values: [8, 20],
    changeMs: 12_000,
    of: (periodSeconds) =>
      applied(
        pod({
          containers: [
            shell('sleep 4; touch /tmp/up; sleep 9999', { startupProbe: { ...exists('/tmp/up'), periodSeconds } }),
          ],
        }),
        ready(1),
      ),
  },
  {
    setting: 'livenessProbe.failureThreshold × periodSeconds',
    values: [2, 5],
    changeMs: 15_000,
    of: (failureThreshold) =>
      applied(
        pod({ containers: [idle({ livenessProbe: { ...exists('/none'), periodSeconds: 5, failureThreshold } })] }),
        status('pods/a', { containerStatuses: [{ restartCount: 1 }] }),
      ),
  },
  {
    setting: 'terminationGracePeriodSeconds',
    values: [6, 26],
    changeMs: 20_000,
    of: (terminationGracePeriodSeconds) =>
      deleted({ terminationGracePeriodSeconds, containers: [shell('sleep 9999')] }),
  },
  {
    setting: 'lifecycle.preStop',
    values: [6, 16],
    changeMs: 10_000,
    of: (seconds) => deleted({ containers: [idle({ lifecycle: { preStop: { sleep: { seconds } } } })] }),
  },
  {
    setting: 'lifecycle.postStart',
    values: [6, 16],
    changeMs: 10_000,
    of: (seconds) =>
      applied(pod({ containers: [idle({ lifecycle: { postStart: { sleep: { seconds } } } })] }), ready(1)),
  },
  {
    setting: 'crashLoopBackOff.maxContainerRestartPeriod',
    values: [3, 8],
    changeMs: 10_000,
    of: (s) => {
      const { cluster, steps } = applied(
        pod({ containers: [shell('exit 1')] }),
        status('pods/a', { containerStatuses: [{ restartCount: 3 }] }),
      );
      // Without the mitigation, the jitter of the sync that follows a back-off grows with it.
      const kubelet = { kubeletArg: [`max-container-restart-period=${s}s`], mitigations: ['prompt-kubelet'] };
      return { cluster: { ...cluster, ...kubelet }, steps };
    },
  },
  {
    setting: 'command',
    values: [6, 26],
    changeMs: 20_000,
    of: (s) => applied(job(`sleep ${s}`), status('jobs/a', { succeeded: 1 })),
  },
  {
    setting: 'ttlSecondsAfterFinished',
    values: [6, 26],
    changeMs: 20_000,
    of: (ttlSecondsAfterFinished) => applied(job('true', { ttlSecondsAfterFinished }), gone('jobs/a')),
  },
  {
    setting: 'activeDeadlineSeconds',
    values: [6, 26],
    changeMs: 20_000,
    of: (activeDeadlineSeconds) =>
      applied(
        job('sleep 9999', { activeDeadlineSeconds }),
        status('jobs/a', { conditions: [{ type: 'FailureTarget' }] }),
      ),
  },
  {
    setting: 'schedule',
    values: [1, 2],
    changeMs: 60_000,
    of: (minutes) => ({
      ...applied(
        {
          apiVersion: 'batch/v1',
          kind: 'CronJob',
          metadata: { name: 'a' },
          spec: { schedule: `*/${minutes} * * * *`, jobTemplate: { spec: jobSpec('sleep 99') } },
        },
        ready(1),
      ),
      cluster: { nodes: 1, timeOfDay: '00:00' },
    }),
  },
  ...['Deployment', 'StatefulSet'].map((kind) => ({
    setting: 'minReadySeconds',
    values: [6, 26],
    changeMs: 20_000,
    of: (minReadySeconds) =>
      applied(workload(kind, { minReadySeconds }), status(`${kind.toLowerCase()}s/a`, { availableReplicas: 1 })),
  })),
  {
    setting: 'progressDeadlineSeconds',
    values: [10, 30],
    changeMs: 20_000,
    of: (progressDeadlineSeconds) => ({
      steps: [
        from({ apply: [workload('Deployment', { progressDeadlineSeconds })] }),
        to(status('deployments/a', { conditions: [{ reason: 'ProgressDeadlineExceeded' }] })),
      ],
    }),
  },
  {
    setting: 'nodeStatusUpdateFrequency',
    values: [3, 25],
    of: (s) => ({
      cluster: { nodes: 2, kubeletArg: [`node-status-update-frequency=${s}s`] },
      steps: [
        { wait: '3s' },
        from({
          run: `patch node node-1 --subresource status -p '{"status":{"conditions":[{"type":"Ready","status":"False"}]}}'`,
        }),
        to({ node: 'node-1', ready: true }),
      ],
    }),
  },
  {
    setting: 'for',
    values: [6, 16],
    changeMs: 10_000,
    of: (s) => ({
      cluster: { nodes: 1 },
      steps: [
        from({ fault: 'pause', target: 'kubelet-node-1', for: `${s}s` }),
        { apply: [pod({ containers: [idle()] })] },
        to(ready(1)),
      ],
    }),
  },
  {
    setting: 'delay',
    values: [6, 16],
    changeMs: 10_000,
    of: (s) => ({
      steps: [
        { fault: 'lag-watch', target: 'user/system:kube-controller-manager', resource: 'namespaces', delay: `${s}s` },
        from({ run: 'create namespace a' }),
        to({ object: 'serviceaccounts/a/default', exists: true }),
      ],
    }),
  },
];

test.each(cases)(
  '$setting, $values',
  { timeout: 600_000 },
  async ({ setting, values, changeMs, slackMs = 1_100, of }) => {
    const seeds = changeMs === undefined ? [1, 2, 3] : [1];
    const first = await playOnAverage(of(values[0]), seeds, setting);
    const second = await playOnAverage(of(values[1]), seeds, setting);
    const told = `${first.told}\n${second.told}`;
    const partChangeMs = second.partMs - first.partMs;
    if (changeMs === undefined) {
      expect(partChangeMs, told).toBeGreaterThan(1_000);
    } else {
      expect(Math.abs(partChangeMs - changeMs), told).toBeLessThanOrEqual(1_000);
    }
    expect(Math.abs(second.observedMs - first.observedMs - partChangeMs), told).toBeLessThanOrEqual(slackMs);
  },
);

test.each([
  { fault: 'delay', target: ['scheduler', 'apiserver'] },
  { fault: 'delay-requests', target: 'user/system:kube-scheduler' },
  { fault: 'stale-cache', target: 'apiserver' },
  { fault: 'slow-disk', target: 'store' },
])('$fault has logged what it delayed', { timeout: 600_000 }, async (fault) => {
  const { observedMs, msOf, told } = await play({
    cluster: { nodes: 1 },
    steps: [
      { ...fault, delay: '1s' },
      { apply: [pod({ containers: [idle()] })] },
      from({ wait: '1ms' }),
      to({ object: 'pods/a', contains: { spec: { nodeName: 'node-1' } } }),
    ],
  });
  expect(observedMs, told).toBeGreaterThan(900);
  expect(observedMs - msOf('delay'), told).toBeLessThanOrEqual(500);
});

test('a timer that runs out beside the chain is no part of it', { timeout: 600_000 }, async () => {
  const other = { ...job('true', { ttlSecondsAfterFinished: 18 }), metadata: { name: 'other' } };
  const probed = pod({ containers: [idle({ readinessProbe: { ...exists('/'), initialDelaySeconds: 20 } })] });
  const { parts } = await play({
    cluster: { nodes: 1, schedulers: 2 },
    steps: [
      from({ apply: [other, probed] }),
      { wait: '2s' },
      { fault: 'kill', target: 'scheduler-leader' },
      to({ object: 'pods/a', contains: { status: { conditions: [{ type: 'Ready', status: 'True' }] } } }),
    ],
  });
  const settings = parts.map(({ setting }) => setting).filter((setting) => setting !== 'none');
  expect(settings).toEqual(['readinessProbe.initialDelaySeconds', 'readinessProbe.periodSeconds']);
});

test.each([
  {
    what: 'a rollout, which a command waits for by a short name',
    steps: [
      {
        apply: [
          workload(
            'Deployment',
            {
              replicas: 2,
              minReadySeconds: 4,
              strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
              // Without a wait between them, the two pods' waits would be told as one.
            },
            { initContainers: [shell('sleep 1', { name: 'init' })], containers: [idle()] },
          ),
        ],
      },
      { until: status('deployments/a', { availableReplicas: 2 }) },
      from({ run: 'set env deployment/a A=1' }),
      { run: 'rollout status deploy/a', name: 'to' },
    ],
    settings: ['minReadySeconds', 'minReadySeconds'],
  },
  {
    what: 'a namespace whose pod ignores SIGTERM',
    steps: [
      { run: 'create namespace a' },
      { until: { object: 'serviceaccounts/a/default', exists: true } },
      { run: 'run a --namespace a --image busybox -- sleep 999' },
      { until: { pods: 'run=a', namespace: 'a', ready: 1 } },
      from({ delete: 'namespaces/a' }),
      to(gone('namespaces/a')),
    ],
    settings: ['--namespace-deletion-delay', '--namespace-deletion-delay', 'terminationGracePeriodSeconds'],
  },
])('the chain leads through $what', { timeout: 600_000 }, async ({ steps, settings }) => {
  const { parts } = await play({ cluster: { nodes: 1 }, steps });
  expect(parts.map(({ setting }) => setting).filter((setting) => setting !== 'none')).toEqual(settings);
});

test('a healthy cluster logs no wait, however long it runs', { timeout: 600_000 }, async () => {
  const probed = pod({ containers: [idle({ readinessProbe: exists('/'), livenessProbe: exists('/') })] });
  const { run } = await play({
    cluster: {
      nodes: 1,
      stores: 3,
      schedulers: 2,
      controllerManagers: 2,
      kubeControllerManagerArg: ['node-monitor-grace-period=20s'],
    },
    steps: [{ apply: [probed] }, { until: ready(1) }, from({ wait: '15s' }), { wait: '6m', name: 'to' }],
  });
  const { endedMs } = run.steps.find(({ name }) => name === 'from');
  const waits = run.events.flatMap(({ wait, atMs }) => (atMs > endedMs ? (wait ?? []) : []));
  expect(waits).toEqual([]);
});
