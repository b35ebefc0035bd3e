import { getCondition, type Lease, type Node, type Pod } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import type { Check, CheckContext } from './invariants.ts';
import { LOOK_MS, MEMORY_MS } from './recent.ts';

const UNREACHABLE = 'node.kubernetes.io/unreachable';

const readyOf = (node: Node | undefined) => getCondition(node?.status?.conditions, 'Ready');
const isUnknown = (node: Node | undefined) => readyOf(node)?.status === 'Unknown';
const evicts = (node: Node | undefined) =>
  node?.spec?.taints?.some(({ key, effect }) => key === UNREACHABLE && effect === 'NoExecute') === true;
const isEvicted = (pod: Pod | undefined) =>
  getCondition(pod?.status?.conditions, 'DisruptionTarget')?.reason === 'DeletionByTaintManager';

/**
 * A live node is not marked, tainted or emptied while its heartbeats reach the store, however stale the controller-manager's
 * cache is. A pod is not evicted before its toleration ends. When all nodes fall silent, the last one gets no NoExecute taint.
 */
export function checkNodes({ cluster, stored, requests, steadyMs, onLook }: CheckContext): Check {
  const { network, timeline } = cluster.world;
  /** Until when each node may count as dead: its controller may not have seen its first heartbeat after a failure. */
  const suspectMs = new Map<string, number>();
  /** The same for a live node, whose heartbeats have not reached the store. */
  const unheardMs = new Map<string, number>();
  /** The earliest time at which a controller may have seen each node's current NoExecute taint, and the latest. */
  const tainted = new Map<string, { readonly sinceMs: number; untilMs: number }>();
  const kubeletOf = (node: string) => cluster.processes.get(`kubelet-${node}`) ?? cluster.processes.get('hollow-nodes');
  const isAlive = (node: string): boolean => {
    const kubelet = kubeletOf(node);
    return (
      kubelet?.state === 'running' && network.isReachable(kubelet.machine) && !requests.refused.has(kubelet.machine)
    );
  };
  const canRenewLeases = (): boolean => {
    const namespace = stored.get('Namespace', 'kube-node-lease');
    return namespace !== undefined && namespace.metadata?.deletionTimestamp === undefined;
  };
  onLook(() => {
    for (const { metadata: { name = '' } = {} } of stored.list('Node')) {
      if (!isAlive(name) || !canRenewLeases()) {
        suspectMs.set(name, Number.POSITIVE_INFINITY);
      }
      const lease = stored.get<Lease>('Lease', `kube-node-lease/${name}`);
      if (hasExpired(lease, cluster.world.clock.now())) {
        unheardMs.set(name, steadyMs() + MEMORY_MS);
      }
    }
  });

  const sawNode = (name: string, now: Node, before: Node | undefined): void => {
    const isSuspect = !isAlive(name) || steadyMs() < Math.max(suspectMs.get(name) ?? 0, unheardMs.get(name) ?? 0);
    if (isUnknown(now) && !isUnknown(before) && !isSuspect) {
      throw new Error(`Node ${name} is alive, and was marked Unknown`);
    }
    const taint = tainted.get(name);
    if (evicts(now) && !evicts(before)) {
      if (readyOf(now)?.status === 'True') {
        throw new Error(`Node ${name} is Ready, and was tainted`);
      }
      const sinceMs = taint !== undefined && steadyMs() < taint.untilMs ? taint.sinceMs : timeline.nowMs;
      tainted.set(name, { sinceMs, untilMs: Number.POSITIVE_INFINITY });
    }
    if (taint !== undefined && evicts(before) && !evicts(now)) {
      taint.untilMs = steadyMs() + MEMORY_MS;
    }
    checkFullDisruption(stored.list<Node>('Node'));
  };
  const sawEviction = ({ metadata, spec }: Pod): void => {
    const { nodeName = '', tolerations = [] } = spec ?? {};
    const others = stored.get<Node>('Node', nodeName)?.spec?.taints?.filter(({ key }) => key !== UNREACHABLE) ?? [];
    if (others.some(({ effect }) => effect === 'NoExecute')) {
      return;
    }
    const { sinceMs = 0, untilMs = 0 } = tainted.get(nodeName) ?? {};
    if (steadyMs() >= untilMs) {
      throw new Error(`Pod ${metadata?.name} was evicted from ${nodeName}, which has no taint`);
    }
    const { tolerationSeconds = 0 } = tolerations.find(({ key }) => key === UNREACHABLE) ?? {};
    const afterMs = Math.round(timeline.nowMs - sinceMs);
    if (afterMs < Number(tolerationSeconds) * 1000) {
      throw new Error(`Pod ${metadata?.name} tolerates ${tolerationSeconds} s, and was evicted after ${afterMs} ms`);
    }
  };

  return ({ kind, now, before }) => {
    const { name = '', namespace } = now?.metadata ?? {};
    if (now === undefined) {
      return;
    }
    if (kind === 'Node') {
      sawNode(name, now as Node, before as Node | undefined);
    }
    if (kind === 'Pod' && isEvicted(now as Pod) && !isEvicted(before as Pod | undefined)) {
      sawEviction(now as Pod);
    }
    if (namespace === 'kube-node-lease' && kind === 'Lease' && suspectMs.get(name) === Number.POSITIVE_INFINITY) {
      suspectMs.set(name, steadyMs() + MEMORY_MS);
    }
  };
}

/** Also if it will have by the next look. */
function hasExpired(lease: Lease | undefined, nowMs: number): boolean {
  const renewedMs = parseApiTime(lease?.spec?.renewTime);
  return renewedMs !== undefined && renewedMs + (lease?.spec?.leaseDurationSeconds ?? 0) * 1000 <= nowMs + LOOK_MS;
}

/** Earlier nodes were rightly tainted while this one still counted as ready. */
function checkFullDisruption(nodes: readonly Node[]): void {
  if (!nodes.every(isUnknown)) {
    return;
  }
  const since = (node: Node) => readyOf(node)?.lastTransitionTime ?? '';
  const last = nodes.find((node) => evicts(node) && nodes.every((other) => since(other) <= since(node)));
  if (last !== undefined) {
    throw new Error(`All nodes are unreachable, and ${last.metadata?.name} got a NoExecute taint`);
  }
}
