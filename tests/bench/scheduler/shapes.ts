import type { Pod, PodSpec } from '@wherry/api';

/** A workload modelled on upstream's scheduler_perf. */
export interface Shape {
  readonly name: string;
  /** Pods that are already bound at the start. */
  readonly before?: { readonly perNode: number; readonly pod: (name: string, nodeName: string) => Pod };
  /** Pods that are measured. */
  readonly count: (nodes: number) => number;
  readonly pod: (name: string) => Pod;
  /** Background activity: node churn, or retries of unschedulable pods. */
  readonly beside?: 'churn' | 'unschedulable';
}

const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

/** Upstream's pod-default.yaml: 100m and 500Mi. */
export function podOf(
  name: string,
  labels: Readonly<Record<string, string>>,
  spec: Partial<PodSpec>,
  cpu = '100m',
): Pod {
  const resources = { requests: { cpu, memory: '500Mi' } };
  return {
    metadata: { name, namespace: 'default', labels },
    spec: { containers: [{ name: 'pause', image: 'pause:1', resources }], terminationGracePeriodSeconds: 0, ...spec },
  };
}

const near = (kind: 'podAffinity' | 'podAntiAffinity', color: string, topologyKey: string): Partial<PodSpec> => ({
  affinity: {
    [kind]: {
      requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: { matchLabels: { color } }, topologyKey }],
    },
  },
});

const basic = (name: string): Pod => podOf(name, {}, {});

export const shapes: readonly Shape[] = [
  { name: 'basic', count: () => 10_000, pod: basic },
  {
    name: 'affinity',
    count: () => 2_000,
    pod: (name) => podOf(name, { color: 'blue' }, near('podAffinity', 'blue', ZONE)),
  },
  {
    name: 'anti-affinity',
    count: (nodes) => Math.min(2_000, Math.floor(nodes * 0.8)),
    pod: (name) => podOf(name, { color: 'green' }, near('podAntiAffinity', 'green', HOSTNAME)),
  },
  {
    name: 'spread',
    count: () => 2_000,
    pod: (name) => {
      const labelSelector = { matchLabels: { color: 'red' } };
      const constraint = { maxSkew: 5, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector };
      return podOf(name, { color: 'red' }, { topologySpreadConstraints: [constraint] });
    },
  },
  {
    name: 'preemption',
    before: { perNode: 4, pod: (name, nodeName) => podOf(name, {}, { nodeName }, '900m') },
    count: (nodes) => Math.min(500, nodes),
    pod: (name) => podOf(name, {}, { priorityClassName: 'bench-high' }, '3'),
  },
  { name: 'churn', count: () => 2_000, pod: basic, beside: 'churn' },
  { name: 'unschedulable', count: () => 2_000, pod: basic, beside: 'unschedulable' },
];
