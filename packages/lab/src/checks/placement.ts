import {
  amounts,
  isPodTerminal,
  labelFilterOf,
  labelSelectorMatches,
  labelsMatch,
  type Node,
  nodeSelectorMatches,
  objectKey,
  type Pod,
  podRequests,
  toleratesTaint,
  untoleratedTaint,
} from '@wherry/api';
import { counted, getOrInsert } from '@wherry/formats';
import type { ObservedEvent } from './watch-history.ts';

/** A scheduler may still know a node as it was this long before the pod was created. */
const STALE_MS = 10_000;

/**
 * Finds pods that were bound to a node that could not take them, in any state of it that the scheduler may have seen.
 * @param isJudged selects the bindings that a scheduler made with full knowledge of the earlier ones
 */
export function misplacedPods(
  pods: readonly ObservedEvent<Pod>[],
  nodes: readonly ObservedEvent<Node>[],
  isJudged: (binding: ObservedEvent<Pod>) => boolean,
): { readonly problems: readonly string[]; readonly judged: number } {
  const versions = Map.groupBy(nodes, ({ object }) => object.metadata?.name);
  const createdMs = new Map<string, number>();
  /**
   * The keys are the node and then the pod's key. A pod that names its own node can arrive any time and is left out.
   */
  const placed = new Map<string, Map<string, Pod>>();
  const problems: string[] = [];
  let judged = 0;
  for (const event of pods) {
    const { type, key, object: pod, revision, atMs } = event;
    const nodeName = pod.spec?.nodeName ?? '';
    const sinceMs = createdMs.get(key);
    if (nodeName === '' && type !== 'DELETED') {
      createdMs.set(key, sinceMs ?? atMs);
      continue;
    }
    createdMs.delete(key);
    const here = getOrInsert(placed, nodeName, () => new Map<string, Pod>());
    if (type === 'DELETED' || isPodTerminal(pod)) {
      here.delete(key);
      continue;
    }
    if (sinceMs !== undefined && isJudged(event)) {
      const known = (versions.get(nodeName) ?? []).filter((each) => each.revision < revision);
      // A version of the node was current until the next one came.
      const recent = known.filter((_, index) => (known[index + 1]?.atMs ?? atMs) >= sinceMs - STALE_MS);
      const reasons = recent.map(({ object }) => unfitReason(pod, object, [...here.values()]));
      if (reasons.length > 0) {
        judged++;
        const everFitted = reasons.includes(undefined);
        if (!everFitted) {
          problems.push(`pod ${key} was bound to ${nodeName} at ${revision}, which ${reasons.at(-1)}`);
        }
      }
    }
    if (sinceMs !== undefined || event.isListed) {
      here.set(key, pod);
    }
  }
  return { problems, judged };
}

/** Why a node with these other pods cannot take the pod. It shares no code with the scheduler's filters. */
export function unfitReason(pod: Pod, node: Node, others: readonly Pod[]): string | undefined {
  const { tolerations, nodeSelector = {}, affinity } = pod.spec ?? {};
  const room = amounts(node.status?.allocatable);
  if (others.length >= (room['pods'] ?? 0)) {
    return `has ${counted(others.length, 'pod')} already`;
  }
  for (const [resource, amount = 0] of Object.entries(podRequests(pod))) {
    const sum = others.reduce((total, other) => total + (podRequests(other)[resource] ?? 0), amount);
    if (amount > 0 && sum > (room[resource] ?? 0)) {
      return `has ${room[resource] ?? 0} ${resource} for requests of ${sum}`;
    }
  }
  const taint = untoleratedTaint(node.spec?.taints, tolerations, ['NoSchedule', 'NoExecute']);
  if (taint !== undefined) {
    return `has the taint ${taint.key}`;
  }
  if (node.spec?.unschedulable === true && !toleratesTaint(tolerations, CORDON)) {
    return 'is cordoned';
  }
  const port = hostPorts(pod).find((each) => others.flatMap(hostPorts).includes(each));
  if (port !== undefined) {
    return `has a pod on port ${port}`;
  }
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const matchesSelector = labelsMatch(labelFilterOf(nodeSelector), node.metadata?.labels);
  if (!matchesSelector || (required && !nodeSelectorMatches(required, node))) {
    return 'is not selected by the pod';
  }
  const rival = others.find((other) => repels(pod, other, node) || repels(other, pod, node));
  return rival && `runs ${objectKey(rival)}, against an anti-affinity`;
}

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

/** The host ports that a pod takes on all addresses of its node. */
const hostPorts = ({ spec }: Pod): readonly string[] =>
  (spec?.containers ?? [])
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ hostPort, hostIP, protocol }) => (hostPort && !hostIP ? `${hostPort}/${protocol}` : []));

function repels(pod: Pod, { metadata }: Pod, node: Node): boolean {
  const terms = pod.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return terms.some(
    ({ topologyKey, labelSelector, namespaces, namespaceSelector }) =>
      node.metadata?.labels?.[topologyKey] !== undefined &&
      (namespaces ?? namespaceSelector) === undefined &&
      metadata?.namespace === pod.metadata?.namespace &&
      labelSelectorMatches(labelSelector, metadata?.labels),
  );
}
