// The objects of generated experiments. A node has four CPUs.
import type { ApiObject, Pod } from '@wherry/api';
import type { Script } from './script.ts';

type PodSpec = NonNullable<Pod['spec']>;

const HOSTNAME = 'kubernetes.io/hostname';
const echo = (version = 1) => ({ name: 'app', image: `wherry/echo:${version}` });
/** It ignores SIGTERM, so the kubelet has to kill it. */
const sleeper = (time: string) => ({ name: 'sleep', image: 'wherry/echo:1', command: ['sleep', time] });
/** Evicted soon after their node is NotReady, instead of five minutes later. */
const tolerations = [
  { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 },
];

function workload(kind: string, name: string, spec: object, podSpec: object): ApiObject {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: podSpec };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { ...spec, selector: { matchLabels: labels }, template },
  } as ApiObject;
}

export function web(replicas: number, version = 1): ApiObject {
  const readinessProbe = { httpGet: { path: '/healthz', port: 8080 } };
  return workload(
    'Deployment',
    'web',
    { replicas },
    { tolerations, containers: [{ ...echo(version), readinessProbe }] },
  );
}

export function database(replicas: number, version = 1): ApiObject {
  const spec = { replicas, serviceName: 'db', podManagementPolicy: 'Parallel' };
  return workload('StatefulSet', 'db', spec, { tolerations, containers: [echo(version)] });
}

export const agent = (): ApiObject =>
  workload(
    'DaemonSet',
    'agent',
    {},
    {
      terminationGracePeriodSeconds: 2,
      initContainers: [{ ...sleeper('1'), name: 'init' }],
      containers: [sleeper('inf')],
    },
  );

export const service = (name: string): ApiObject =>
  ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector: { app: name }, ports: [{ port: 8080 }] },
  }) as ApiObject;

function job(name: string): ApiObject {
  const template = { spec: { restartPolicy: 'Never', containers: [sleeper('2')] } };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name },
    spec: { completions: 3, parallelism: 2, template },
  } as ApiObject;
}

const pod = (name: string, labels: object, spec: PodSpec): ApiObject =>
  ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec }) as ApiObject;

/** Without an owner: if a kubelet rejected them, a ReplicaSet would create new ones without end. */
const barePods = (app: string, count: number, spec: PodSpec): readonly ApiObject[] =>
  Array.from({ length: count }, (_, index) => pod(`${app}-${index + 1}`, { app }, spec));

/** One of them fits a node. */
export const large = (app: string, count: number): readonly ApiObject[] =>
  barePods(app, count, { containers: [{ ...echo(), resources: { requests: { cpu: '2500m' } } }] });

export const pinned = (node: string): readonly ApiObject[] =>
  barePods('pinned', 2, { nodeSelector: { [HOSTNAME]: node }, containers: [echo()] });

export function apart(replicas: number): ApiObject {
  const term = { topologyKey: HOSTNAME, labelSelector: { matchLabels: { app: 'apart' } } };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  return workload('Deployment', 'apart', { replicas }, { affinity, containers: [echo()] });
}

/** Pods whose containers fail or end, each named after its trouble, and a Service for the one that is never ready. */
export function troubledPods(): readonly ApiObject[] {
  const failing = { httpGet: { port: 81 }, periodSeconds: 1 };
  const specs: Record<string, PodSpec> = {
    unready: { containers: [{ ...echo(), readinessProbe: failing }] },
    dead: { terminationGracePeriodSeconds: 1, containers: [{ ...echo(), livenessProbe: failing }] },
    exits: { containers: [sleeper('1')] },
    done: { restartPolicy: 'Never', containers: [sleeper('1')] },
    deaf: { terminationGracePeriodSeconds: 8, containers: [sleeper('inf')] },
  };
  const pods = Object.entries(specs).map(([name, spec]) => pod(name, { app: name, troubled: 'yes' }, spec));
  return [...pods, service('unready')];
}

/** One thing that a user does. It needs no earlier step, so that shrinking may remove any. */
export function change(script: Script): void {
  const [replicas, version] = [script.between(1, 5), script.between(1, 2)];
  const cascade = script.pick('background', 'foreground');
  script.add(
    script.pick(
      { apply: [web(replicas, version)] },
      { apply: [web(replicas + 2)] },
      { apply: [database(replicas + 1, version)] },
      { apply: [job(`job-${script.lines.length}`)] },
      { run: `delete pods -l app=${script.pick('web', 'db', 'agent')} --wait=false` },
      {
        run: `delete ${script.pick('deployment web', 'statefulset db')} --cascade=${cascade} --ignore-not-found --wait=false`,
      },
    ),
  );
}
