import { METRICS, USAGE, WINDOW } from '../metrics-server.ts';
import type { Play, Scenario } from '../play.ts';
import { object, pod, requesting, slowStop, template, workload } from './manifests.ts';

/** An autoscaler whose target is a paused Deployment: its size changes, but its pods stay those given here. */
interface Row {
  readonly pods: readonly PodFields[];
  /** The target's size at the start, and the one that both sides must reach. */
  readonly replicas: readonly [from: number, to: number];
  readonly spec?: object;
}

interface PodFields {
  readonly spec: Readonly<Record<string, unknown>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

const requests = { cpu: '100m', memory: '100Mi' };
const usage = (containers: object) => ({ [USAGE]: JSON.stringify(containers) });
/** Without `cpu` the pod has no metrics. */
const using = (cpu?: string, state = 'ready', annotations = {}): PodFields => ({
  spec: requesting(requests, state),
  annotations: { ...(cpu !== undefined && usage({ main: { cpu, memory: '150Mi' } })), ...annotations },
});
const all = (count: number, cpu?: string, state?: string) => Array.from({ length: count }, () => using(cpu, state));

const percent = (averageUtilization: number) => ({ type: 'Utilization', averageUtilization });
const average = (averageValue: string) => ({ type: 'AverageValue', averageValue });
const total = (value: string) => ({ type: 'Value', value });
const resource = (name: string, target: object) => ({ type: 'Resource', resource: { name, target } });
const ofContainer = (container: string, target: object) => ({
  type: 'ContainerResource',
  containerResource: { name: 'cpu', container, target },
});
const ofPods = (name: string, value: string) => ({ type: 'Pods', pods: { metric: { name }, target: average(value) } });
const service = { apiVersion: 'v1', kind: 'Service', name: 'web' };
const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', name: 'main' };
const ofObject = (name: string, target: object, describedObject: object = service) => ({
  type: 'Object',
  object: { describedObject, metric: { name }, target },
});
const external = (name: string, target: object, selector?: object) => ({
  type: 'External',
  external: { metric: { name, selector }, target },
});
const cpu = resource('cpu', percent(50));
const metrics = (...list: readonly object[]) => ({ metrics: list });

const autoscaler = (name: string, kind: string, spec: object = {}) =>
  object('HorizontalPodAutoscaler', name, {
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind, name }, maxReplicas: 20, metrics: [cpu], ...spec },
  });
const hasSize = (name: string, size: number) => `HorizontalPodAutoscaler ${name}:status.currentReplicas=${size}`;

function table(rows: Readonly<Record<string, Row>>, data = {}): Scenario {
  const entries = Object.entries(rows);
  const play = async (p: Play) => {
    await p.create(object('ConfigMap', METRICS, { data }));
    for (const [name, { pods, replicas }] of entries) {
      await p.create(
        workload('Deployment', name, { replicas: replicas[0], paused: true }),
        ...pods.map(({ spec, annotations }, index) => pod(`${name}-${index}`, name, spec, { annotations })),
      );
    }
    await p.settle();
    await p.changePods(/^terminating-0$/, 1);
    await p.create(...entries.map(([name, { spec }]) => autoscaler(name, 'Deployment', spec)));
    await p.settle(...entries.map(([name, { replicas }]) => hasSize(name, replicas[1])));
  };
  return { metrics: true, play };
}

const policy = (type: string, value: number) => ({ type, value, periodSeconds: 900 });
const up = (scaleUp: object, to: number, used = '200m'): Row => ({
  pods: all(2, used),
  replicas: [2, to],
  spec: { behavior: { scaleUp } },
});
const down = (scaleDown: object, to: number, used = '10m'): Row => ({
  pods: all(2, used),
  replicas: [10, to],
  spec: { behavior: { scaleDown: { stabilizationWindowSeconds: 0, ...scaleDown } } },
});

const named = (name: string, more: object = {}) => ({ name, image: 'ready', resources: { requests }, ...more });
const pair = (spec: PodFields['spec'] = { containers: [named('main'), named('side')] }): PodFields => ({
  spec,
  annotations: usage({ main: { cpu: '150m' }, side: { cpu: '50m' } }),
});
const two = all(2, '50m');

export const autoscaling: Record<string, Scenario> = {
  'autoscaler-resources': table({
    up: { pods: all(2, '70m'), replicas: [2, 3] },
    'up-in-steps': { pods: all(1, '450m'), replicas: [1, 9] },
    'up-to-max': { pods: all(1, '450m'), replicas: [1, 3], spec: { maxReplicas: 3 } },
    down: { pods: all(3, '20m'), replicas: [3, 2] },
    'down-to-min': { pods: all(1, '0'), replicas: [4, 2], spec: { minReplicas: 2 } },
    'tolerated-above': { pods: all(2, '55m'), replicas: [2, 2] },
    'tolerated-below': { pods: all(2, '45m'), replicas: [5, 5] },
    'not-tolerated': { pods: all(2, '56m'), replicas: [2, 3] },
    nanocores: { pods: all(2, '55000001n'), replicas: [2, 3] },
    'cpu-value': { pods: two, replicas: [2, 4], spec: metrics(resource('cpu', average('30m'))) },
    memory: { pods: two, replicas: [2, 3], spec: metrics(resource('memory', percent(100))) },
    'memory-value': { pods: two, replicas: [2, 3], spec: metrics(resource('memory', average('100Mi'))) },
    'default-metric': { pods: all(2, '100m'), replicas: [2, 3], spec: { metrics: undefined } },
  }),
  'autoscaler-pods': table({
    'unready-up': { pods: [using('200m'), using('900m', 'unready')], replicas: [2, 4] },
    'unready-holds': { pods: [using('70m'), using('900m', 'unready')], replicas: [2, 2] },
    'unready-down': { pods: [using('10m'), using('900m', 'unready')], replicas: [2, 1] },
    'unready-memory': {
      pods: all(2, '0', 'unready'),
      replicas: [2, 3],
      spec: metrics(resource('memory', percent(100))),
    },
    'all-unready': { pods: all(2, '200m', 'unready'), replicas: [2, 2] },
    pending: { pods: [using('200m'), using(undefined, 'pending')], replicas: [2, 4] },
    failed: { pods: [using('100m'), using('900m', 'exit-1')], replicas: [1, 2] },
    terminating: { pods: [using('900m', 'ready', slowStop.annotations), using('100m')], replicas: [1, 2] },
    'just-ready': { pods: [using('200m'), using('900m', 'ready', { [WINDOW]: '1h' })], replicas: [2, 4] },
    'missing-up': { pods: [using('150m'), using()], replicas: [2, 3] },
    'missing-holds': { pods: [using('10m'), using()], replicas: [2, 2] },
    'missing-down': { pods: [...all(3, '5m'), using()], replicas: [4, 3] },
    'all-missing': { pods: all(2), replicas: [2, 2] },
    'no-pods': { pods: [], replicas: [2, 2] },
    'no-request': { pods: [{ ...using('90m'), spec: {} }], replicas: [1, 1] },
    'tiny-request': { pods: [{ ...using('90m'), spec: requesting({ cpu: '1m' }) }], replicas: [1, 20] },
  }),
  'autoscaler-containers': table({
    sum: { pods: [pair()], replicas: [1, 2] },
    one: { pods: [pair()], replicas: [1, 3], spec: metrics(ofContainer('main', percent(50))) },
    'one-value': { pods: [pair()], replicas: [1, 2], spec: metrics(ofContainer('side', average('25m'))) },
    absent: { pods: [pair()], replicas: [1, 1], spec: metrics(ofContainer('other', percent(50))) },
    'absent-in-one': {
      pods: [pair(), using('1')],
      replicas: [2, 2],
      spec: metrics(ofContainer('side', average('45m'))),
    },
    sidecar: {
      pods: [
        pair({
          containers: [named('main')],
          initContainers: [named('init'), named('side', { restartPolicy: 'Always' })],
        }),
      ],
      replicas: [1, 2],
    },
    'pod-level': { pods: [pair({ resources: { requests: { cpu: '100m' } } })], replicas: [1, 4] },
    'no-request': { pods: [pair({ containers: [named('main'), named('side', { resources: {} })] })], replicas: [1, 1] },
    'no-usage': { pods: [pair()], replicas: [1, 1], spec: metrics(resource('memory', percent(50))) },
  }),
  'autoscaler-behavior': table({
    'up-default': up({}, 6, '150m'),
    'up-pods': up({ policies: [policy('Pods', 1)] }, 3),
    'up-percent': up({ policies: [policy('Percent', 60)] }, 4),
    'up-max': up({ policies: [policy('Pods', 3), policy('Percent', 50)] }, 5),
    'up-min': up({ policies: [policy('Pods', 3), policy('Percent', 50)], selectPolicy: 'Min' }, 3),
    'up-disabled': up({ selectPolicy: 'Disabled' }, 2),
    'up-stabilized': up({ stabilizationWindowSeconds: 900 }, 2),
    'up-tolerant': up({ tolerance: '0.5' }, 2, '70m'),
    'up-strict': up({ tolerance: '0.01' }, 3, '52m'),
    'down-default': down({}, 1),
    'down-pods': down({ policies: [policy('Pods', 2)] }, 8),
    'down-percent': down({ policies: [policy('Percent', 35)] }, 6),
    'down-min': down({ policies: [policy('Pods', 2), policy('Percent', 50)], selectPolicy: 'Min' }, 8),
    'down-disabled': down({ selectPolicy: 'Disabled' }, 10),
    'down-stabilized': down({ stabilizationWindowSeconds: 900 }, 10),
    'down-tolerant': down({ tolerance: '0.5' }, 10, '30m'),
  }),
  'autoscaler-sources': table(
    {
      pods: { pods: two, replicas: [2, 4], spec: metrics(ofPods('rate', '10')) },
      'pods-none': { pods: two, replicas: [2, 2], spec: metrics(ofPods('rate', '10')) },
      'pods-unserved': { pods: two, replicas: [2, 2], spec: metrics(ofPods('unserved', '10')) },
      object: { pods: two, replicas: [2, 3], spec: metrics(ofObject('hits', total('2k'))) },
      'object-both': {
        pods: two,
        replicas: [2, 3],
        spec: metrics(ofObject('hits', { ...average('1'), ...total('2k') })),
      },
      'object-of-group': { pods: two, replicas: [2, 2], spec: metrics(ofObject('unserved', total('1'), ingress)) },
      'object-none': { pods: two, replicas: [2, 2], spec: metrics(ofObject('absent', total('1'))) },
      'object-unserved': { pods: two, replicas: [2, 2], spec: metrics(ofObject('unserved', average('1'))) },
      'object-unknown': {
        pods: two,
        replicas: [2, 2],
        spec: metrics(ofObject('hits', total('1'), { ...service, kind: 'Absent' })),
      },
      namespace: {
        pods: two,
        replicas: [2, 3],
        spec: metrics(ofObject('hits', total('2k'), { ...service, kind: 'Namespace' })),
      },
      external: {
        pods: two,
        replicas: [2, 4],
        spec: metrics(external('queue', total('15'), { matchLabels: { b: 'c', a: 'b' } })),
      },
      'external-none': { pods: two, replicas: [2, 2], spec: metrics(external('absent', total('1'))) },
      'external-unserved': {
        pods: two,
        replicas: [2, 2],
        spec: metrics(
          external('unserved', average('1'), { matchExpressions: [{ key: 'a', operator: 'In', values: ['b', 'c'] }] }),
        ),
      },
      highest: {
        pods: two,
        replicas: [2, 3],
        spec: metrics(cpu, resource('memory', percent(100)), ofObject('hits', total('9k'))),
      },
      'invalid-up': { pods: all(2, '100m'), replicas: [2, 4], spec: metrics(ofPods('absent', '1'), cpu) },
      'invalid-down': { pods: all(2, '1m'), replicas: [2, 2], spec: metrics(cpu, ofPods('absent', '1')) },
      'all-invalid': {
        pods: two,
        replicas: [2, 2],
        spec: metrics(external('absent', total('1')), ofPods('absent', '1')),
      },
    },
    { 'rate.pods-0': '15', 'rate.pods-1': '20500m', hits: '3k', queue: '10 20' },
  ),
  'autoscaler-workloads': {
    metrics: true,
    async play(p) {
      const load = (value: string) => ({ data: { load: value } });
      const busy = { annotations: usage({ main: { cpu: '100m' } }) };
      await p.create(
        object('ConfigMap', METRICS, load('25')),
        workload('StatefulSet', 'db'),
        workload('ReplicaSet', 'queue'),
        workload('Deployment', 'web', { template: template('web', 'ready:1', requesting(requests, 'ready:1'), busy) }),
      );
      await p.settle();
      await p.create(
        autoscaler('db', 'StatefulSet', metrics(ofObject('load', average('10')))),
        autoscaler('queue', 'ReplicaSet', metrics(external('load', average('7')))),
        autoscaler('web', 'Deployment', { maxReplicas: 2 }),
      );
      const isAtMax = 'HorizontalPodAutoscaler web:status.conditions.ScalingLimited.reason=TooManyReplicas';
      await p.settle(hasSize('db', 3), hasSize('queue', 4), isAtMax);
      await p.patch(`ConfigMap/${METRICS}`, load('6'));
      await p.settle(hasSize('db', 1), hasSize('queue', 1));
    },
  },
  'autoscaler-targets': {
    metrics: true,
    async play(p) {
      const target = (apiVersion: string, kind: string, name: string) => ({
        scaleTargetRef: { apiVersion, kind, name },
      });
      await p.create(
        object('ConfigMap', METRICS),
        workload('Deployment', 'web', { paused: true }),
        workload('DaemonSet', 'daemon', { template: template('daemon', 'ready', { nodeSelector: { a: 'b' } }) }),
        pod('web', 'web', using('50m').spec, { annotations: using('50m').annotations }),
      );
      await p.settle();
      await p.create(
        autoscaler('web', 'Deployment'),
        autoscaler('daemon', 'DaemonSet'),
        autoscaler('unknown', '', target('example.com/v1', 'Absent', 'a')),
        autoscaler('old-version', '', target('apps/v1beta1', 'Deployment', 'absent')),
        autoscaler('core', '', target('v1', 'ReplicationController', 'absent')),
      );
      await p.settle(hasSize('web', 1), 'HorizontalPodAutoscaler core:status.conditions.AbleToScale.status=False');
      await p.create(autoscaler('second', '', target('apps/v1', 'Deployment', 'web')));
      const isActive = (status: string) =>
        `HorizontalPodAutoscaler web:status.conditions.ScalingActive.status=${status}`;
      await p.settle(isActive('False'));
      await p.delete('HorizontalPodAutoscaler/second');
      await p.settle(isActive('True'));
    },
  },
};
