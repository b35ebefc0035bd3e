// Upstream: pkg/controller/daemon/daemon_controller.go, NodeShouldRunDaemonPod.
import {
  type Node,
  nodeSuitsPod,
  type Pod,
  type PodTemplateSpec,
  type Toleration,
  untoleratedTaint,
} from '@wherry/api';

/** Added to every daemon pod: a node needs its daemons most when it is unhealthy. */
const TOLERATED: readonly Toleration[] = [
  { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/disk-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/pid-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
];
const HOST_NETWORK_TOLERATED: Toleration = {
  key: 'node.kubernetes.io/network-unavailable',
  operator: 'Exists',
  effect: 'NoSchedule',
};

export function daemonTolerations(template: PodTemplateSpec): readonly Toleration[] {
  const own = template.spec?.tolerations ?? [];
  const added = template.spec?.hostNetwork === true ? [...TOLERATED, HOST_NETWORK_TOLERATED] : TOLERATED;
  const matches = (a: Toleration) => (b: Toleration) =>
    a.key === b.key && a.effect === b.effect && a.operator === b.operator && (a.value ?? '') === (b.value ?? '');
  // These replace matching tolerations of the template, whose tolerationSeconds would evict the pod repeatedly.
  return [
    ...own.map((entry) => added.find(matches(entry)) ?? entry),
    ...added.filter((entry) => !own.some(matches(entry))),
  ];
}

export interface Placement {
  /** A daemon pod should be created on the node. */
  readonly shouldRun: boolean;
  /** An existing daemon pod may keep running there. */
  readonly shouldContinueRunning: boolean;
}

/** Whether the daemon belongs on a node, by nodeName, selector, affinity and taints. */
export function placementOn(template: PodTemplateSpec, node: Node): Placement {
  const spec = {
    ...template.spec,
    containers: template.spec?.containers ?? [],
    tolerations: daemonTolerations(template),
  };
  const wantedNode = template.spec?.nodeName;
  if (wantedNode !== undefined && wantedNode !== '' && wantedNode !== node.metadata?.name) {
    return { shouldRun: false, shouldContinueRunning: false };
  }
  if (!nodeSuitsPod({ spec }, node)) {
    return { shouldRun: false, shouldContinueRunning: false };
  }
  const { taints } = node.spec ?? {};
  const shouldContinueRunning = untoleratedTaint(taints, spec.tolerations, ['NoExecute']) === undefined;
  return {
    shouldRun: shouldContinueRunning && untoleratedTaint(taints, spec.tolerations, ['NoSchedule']) === undefined,
    shouldContinueRunning,
  };
}

/** The node that a daemon pod is bound to or, before binding, pinned to by its affinity. */
export function targetNode(pod: Pod): string | undefined {
  if (pod.spec?.nodeName !== undefined && pod.spec.nodeName !== '') {
    return pod.spec.nodeName;
  }
  const terms = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  for (const { matchFields } of terms ?? []) {
    for (const { key, operator, values } of matchFields ?? []) {
      if (key === 'metadata.name' && operator === 'In' && values?.length === 1) {
        return values[0];
      }
    }
  }
  return undefined;
}
