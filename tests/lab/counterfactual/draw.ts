// Draws an experiment: something that takes a while, and faults beside it, of which many are harmless.
import type { Random } from '@wherry/daemon';
import { combinations } from './combinations.ts';
import {
  apply,
  DELAY,
  gone,
  idle,
  job,
  labels,
  object,
  pod,
  quota,
  ready,
  readyAfter,
  shell,
  status,
  template,
  wait,
  workload,
} from './steps.ts';

const BUDGET = 'minAvailable or maxUnavailable';

/** The keys of `settings` are those that parts name. Each has the range of its seconds. The last step is measured. */
const activities = {
  ...combinations,
  'late volume': {
    settings: { wait: [5, 30] },
    steps: (values) => [
      apply(
        pod({
          containers: [idle({ volumeMounts: [{ name: 'a', mountPath: '/a' }] })],
          volumes: [{ name: 'a', configMap: { name: 'a' } }],
        }),
      ),
      wait(values.wait),
      apply(object('v1', 'ConfigMap', {})),
      ready(1),
    ],
  },
  'late variables': {
    settings: { wait: [5, 30] },
    steps: (values) => [
      apply(pod({ containers: [idle({ envFrom: [{ secretRef: { name: 'a' } }] })] })),
      wait(values.wait),
      apply(object('v1', 'Secret', {})),
      ready(1),
    ],
  },
  'late quota': {
    settings: { wait: [5, 30] },
    setup: () => [apply(quota('1')), status('resourcequotas/a', { used: { pods: '0' } })],
    steps: (values) => [apply(workload('ReplicaSet', { replicas: 2 })), wait(values.wait), apply(quota('5')), ready(2)],
  },
  'late node': {
    settings: { wait: [5, 30], [DELAY]: [3, 15] },
    steps: (values) => [
      apply(pod({ nodeSelector: { disk: 'fast' }, containers: [readyAfter(values[DELAY])] })),
      wait(values.wait),
      apply({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1', labels: { disk: 'fast' } } }),
      ready(1),
    ],
  },
  rollout: {
    settings: { minReadySeconds: [3, 12], [DELAY]: [3, 12] },
    setup: () => [apply(workload('Deployment', { replicas: 2 })), ready(2)],
    steps: ({ minReadySeconds, ...values }) => [
      apply(workload('Deployment', { replicas: 2, minReadySeconds }, { containers: [readyAfter(values[DELAY])] })),
      status('deployments/a', { observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 2 }),
    ],
  },
  'pods in order': {
    settings: { [DELAY]: [3, 12] },
    steps: (values) => [
      apply(workload('StatefulSet', { replicas: 3 }, { containers: [readyAfter(values[DELAY])] })),
      ready(3),
    ],
  },
  'job with a ttl': {
    settings: { command: [3, 15], ttlSecondsAfterFinished: [5, 20] },
    steps: ({ command, ttlSecondsAfterFinished }) => [
      apply(job(`sleep ${command}`, { completions: 2, ttlSecondsAfterFinished })),
      gone('jobs/a'),
    ],
  },
  'failing job': {
    settings: { command: [2, 10] },
    steps: ({ command }) => [
      apply(job(`sleep ${command}; exit 1`, { backoffLimit: 2 })),
      status('jobs/a', { conditions: [{ type: 'Failed' }] }),
    ],
  },
  'job with a deadline': {
    settings: { activeDeadlineSeconds: [10, 30], terminationGracePeriodSeconds: [3, 15] },
    steps: ({ activeDeadlineSeconds, terminationGracePeriodSeconds }) => {
      const spec = { restartPolicy: 'Never', terminationGracePeriodSeconds, containers: [shell('sleep 9999')] };
      return [
        apply(job('', { activeDeadlineSeconds, template: template(spec) })),
        status('jobs/a', { conditions: [{ type: 'Failed' }] }),
      ];
    },
  },
  'crash loop': {
    settings: { command: [2, 8] },
    steps: ({ command }) => [
      apply(pod({ containers: [shell(`sleep ${command}; exit 1`)] })),
      status('pods/a', { containerStatuses: [{ restartCount: 2 }] }),
    ],
  },
  'deleted pod': {
    settings: { 'lifecycle.preStop': [5, 30] },
    setup: (values) => {
      const lifecycle = { preStop: { sleep: { seconds: values['lifecycle.preStop'] } } };
      return [apply(pod({ terminationGracePeriodSeconds: 300, containers: [idle({ lifecycle })] })), ready(1)];
    },
    steps: () => [{ delete: 'pods/a' }, gone('pods/a')],
  },
  'dead node': {
    settings: { '--node-monitor-grace-period': [20, 40], '--node-monitor-period': [2, 6], tolerationSeconds: [5, 25] },
    setup: ({ tolerationSeconds }) => {
      const tolerations = [
        { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds },
      ];
      return [
        { run: 'cordon node-1' },
        apply(workload('Deployment', {}, { tolerations })),
        ready(1),
        { run: 'uncordon node-1' },
      ];
    },
    steps: () => [{ fault: 'kill-node', target: 'node-2' }, ready(1, { onNode: 'node-1' })],
  },
  'dead manager': {
    settings: { '--leader-elect-lease-duration': [15, 30], '--leader-elect-retry-period': [1, 3] },
    cluster: { controllerManagers: 2 },
    steps: () => [{ fault: 'kill', target: 'controller-manager-leader' }, apply(workload('Deployment', {})), ready(1)],
  },
  drain: {
    settings: { [DELAY]: [4, 14], [BUDGET]: [1, 1] },
    setup: (values) => [
      { run: 'cordon node-1' },
      apply(
        workload('Deployment', { replicas: 3 }, { containers: [readyAfter(values[DELAY])] }),
        object('policy/v1', 'PodDisruptionBudget', {
          spec: { maxUnavailable: values[BUDGET], selector: { matchLabels: labels } },
        }),
      ),
      status('poddisruptionbudgets/a', { currentHealthy: 3 }),
    ],
    steps: () => [{ run: 'uncordon node-1' }, { run: 'drain node-2 --ignore-daemonsets' }],
  },
};

const MANAGER = 'user/system:kube-controller-manager';

const faults = [
  ...['kill', 'pause'].flatMap((fault) =>
    [
      'store-follower',
      'store-leader',
      'apiserver-1',
      'scheduler',
      'controller-manager-1',
      'kubelet-node-1',
      'proxy-node-1',
    ].map((target) => ({ fault, target })),
  ),
  { fault: 'kill', target: 'store' },
  { fault: 'kill', target: 'apiserver' },
  ...['scheduler', 'controller-manager', 'kubelet-node-1', 'kubelet-node-2', 'store'].map((daemon) => ({
    fault: 'partition',
    target: [daemon, 'apiserver'],
  })),
  { fault: 'partition', target: ['store-follower', 'store'] },
  { fault: 'stall-watch', target: MANAGER },
  { fault: 'stall-watch', target: 'user/system:kube-scheduler' },
  { fault: 'lag-watch', target: MANAGER, delay: '4s' },
  { fault: 'refuse-requests', target: 'user/system:node:node-1' },
  { fault: 'refuse-requests', target: 'serviceaccount/kube-system/replicaset-controller' },
];

export interface Drawn {
  readonly activity: string;
  readonly cluster: object;
  /** By the setting that a part would name. The wait before a fault is named by its note. */
  readonly values: Readonly<Record<string, number>>;
  readonly faults: readonly { readonly note: string; readonly step: object }[];
}

export function draw(random: Random): Drawn {
  const between = ([least, most]) => least + Math.floor(random.next() * (most - least + 1));
  const pick = (all) => all[between([0, all.length - 1])];
  const activity = pick(Object.keys(activities));
  const { settings, cluster } = activities[activity];
  const chosen = [...new Set([pick(faults), pick(faults)])].slice(0, between([1, 2]));
  const drawnFaults = chosen.map((step, index) => ({
    note: `fault ${index + 1}`,
    step: { ...step, for: `${between([2, 30])}s` },
  }));
  const ranges = { ...settings, ...Object.fromEntries(drawnFaults.map(({ note }) => [`wait for ${note}`, [1, 12]])) };
  return {
    activity,
    cluster: {
      nodes: 2,
      stores: 3,
      apiservers: pick([1, 1, 2]),
      failures: pick(['upstream', 'upstream', 'mitigated']),
      ...cluster,
    },
    values: Object.fromEntries(Object.entries(ranges).map(([setting, range]) => [setting, between(range)])),
    faults: drawnFaults,
  };
}

/** An activity on the smallest cluster, without a fault. Each setting has the middle of its range. */
export function plain(activity: string): Drawn {
  const { settings, cluster } = activities[activity];
  const values = Object.entries(settings).map(([setting, [least, most]]) => [setting, Math.round((least + most) / 2)]);
  return { activity, cluster: { nodes: 1, ...cluster }, values: Object.fromEntries(values), faults: [] };
}

export function fileOf({ activity, cluster, values, faults: drawnFaults }: Drawn): string {
  const { setup, steps } = activities[activity];
  const [first, ...own] = steps(values);
  const flags = Object.entries(values).filter(([setting]) => setting.startsWith('--'));
  const measured = [...own.slice(0, -1), { ...own.at(-1), name: 'to' }];
  // A fault fails if the other one has killed its target.
  const beside = drawnFaults.map(({ note, step }) => [
    wait(values[`wait for ${note}`], `wait for ${note}`),
    { ...step, note, optional: true },
  ]);
  const rest = beside.length === 0 ? measured : [{ parallel: [measured, ...beside] }];
  return JSON.stringify({
    title: activity,
    cluster: { ...cluster, kubeControllerManagerArg: flags.map(([flag, seconds]) => `${flag.slice(2)}=${seconds}s`) },
    steps: [...(setup?.(values) ?? []), { ...first, name: 'from' }, ...rest],
    expect: [{ name: 'time', from: 'from', to: 'to' }],
  });
}
