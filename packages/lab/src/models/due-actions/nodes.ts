// What must happen to nodes, and to pods from their scheduling to their removal.
import {
  getCondition,
  isBeingDeleted,
  isPodReady,
  isPodTerminal,
  type Node,
  nodeSelectorMatches,
  type Pod,
  resources,
} from '@wherry/api';
import { unfitReason } from '../../checks/placement.ts';
import { claimsOf, isNodeReady, noExecuteTaints, outcomeOf, priorityOf, toleratedMs } from '../history/objects.ts';
import { type DueAction, dueAction, type Moment, PROMPTLY_MS } from './due-action.ts';

const UNREACHABLE = 'node.kubernetes.io/unreachable';
/** The node lifecycle controller looks every 5 s, and an eviction follows its timer at once. */
const SOON_MS = 10_000;
/** The node lifecycle controller taints one node every ten seconds. */
const TAINT_EVERY_MS = 10_000;
/** The pod garbage collector looks every 20 s, and waits 40 s for a node to return. */
const ORPHANED_POD_MS = 80_000 + PROMPTLY_MS;
/** A container that has lost its node's power several times waits for its back-off. */
const START_MS = 90_000;

export function* nodeDueActions(moment: Moment): Generator<DueAction> {
  const author = 'node-controller';
  const nodes = moment.list(resources.nodes);
  const unready = nodes.filter((node) => !isNodeReady(node)).length;
  // Upstream takes so many silent nodes for a fault of the network, and then evicts nothing from a small cluster.
  const evicts = unready < nodes.length && (unready <= 2 || unready / nodes.length < 0.55);
  for (const node of nodes) {
    const { name = '' } = node.metadata ?? {};
    const isUnknown = getCondition(node.status?.conditions, 'Ready')?.status === 'Unknown';
    const isTainted = noExecuteTaints(node).some(({ key }) => key === UNREACHABLE);
    const lease = moment.get(resources.leases, `kube-node-lease/${name}`);
    // A kubelet renews its Lease after a quarter of its duration.
    const isSilent = moment.leaseAgeMs(`kube-node-lease/${name}`) > 500 * (lease?.spec?.leaseDurationSeconds ?? 40);
    if (isSilent && moment.isHealthy(name)) {
      yield dueAction('kubelet', node, 'has a Lease that is not renewed');
    } else if (isSilent && !isUnknown) {
      yield dueAction(author, node, 'is silent, and not marked', moment.nodeGraceMs + SOON_MS);
    }
    if (moment.isHealthy(name) && !isNodeReady(node)) {
      yield dueAction('kubelet', node, 'is not Ready');
    }
    if (isUnknown && !isTainted && evicts) {
      yield dueAction(author, node, 'is unreachable, and not tainted', SOON_MS + unready * TAINT_EVERY_MS);
    }
    const leftOver = node.spec?.taints?.find(
      ({ key }) => key === UNREACHABLE || key === 'node.kubernetes.io/not-ready',
    );
    if (isNodeReady(node) && leftOver !== undefined) {
      yield dueAction(author, node, `is Ready, and has the taint ${leftOver.key}`);
    }
  }
}

export function* podDueActions(moment: Moment): Generator<DueAction> {
  const pods = moment.list(resources.pods);
  for (const pod of pods) {
    if (pod.spec?.schedulerName !== 'default-scheduler') {
      continue;
    }
    if (pod.spec.nodeName) {
      yield* boundPodDueActions(pod, moment);
    } else if (!isBeingDeleted(pod) && !isPodTerminal(pod)) {
      yield* schedulingDueActions(pod, moment);
    }
  }
  for (const { identity, podUid, node } of moment.running) {
    const pod = pods.find(({ metadata }) => metadata?.uid === podUid);
    if (moment.isHealthy(node) && (pod === undefined || isPodTerminal(pod))) {
      yield {
        author: 'kubelet',
        text: `container ${identity} runs, and its pod has ended`,
        withinMs: 30_000 + PROMPTLY_MS,
      };
    }
  }
}

function* boundPodDueActions(pod: Pod, moment: Moment): Generator<DueAction> {
  const { nodeName = '' } = pod.spec ?? {};
  const node = moment.get(resources.nodes, nodeName);
  if (node === undefined) {
    if (!pod.metadata?.finalizers) {
      yield dueAction('pod-garbage-collector', pod, 'is on a node that is gone', ORPHANED_POD_MS);
    }
    return;
  }
  const allowedMs = toleratedMs(pod, node);
  if (Number.isFinite(allowedMs) && !isBeingDeleted(pod)) {
    // As upstream, a second taint that is tolerated for a shorter time does not move the timer of the first.
    const seconds = (pod.spec?.tolerations ?? []).map(({ tolerationSeconds }) => Number(tolerationSeconds ?? 0));
    const timerMs = allowedMs === 0 ? 0 : 1000 * Math.max(...seconds);
    yield dueAction('node-controller', pod, `is not evicted from ${nodeName}`, timerMs + SOON_MS);
  }
  // A pod may stay ready on an unreachable node: it is marked only by a controller that changes the node from Ready.
  if (!moment.isHealthy(nodeName)) {
    return;
  }
  if (isBeingDeleted(pod)) {
    const graceMs = 1000 * Number(pod.metadata?.deletionGracePeriodSeconds ?? 0);
    if (graceMs > 0) {
      yield dueAction('kubelet', pod, 'is still terminating', graceMs + PROMPTLY_MS);
    }
  } else if (!isPodTerminal(pod)) {
    yield* kubeletDueActions(pod, moment);
  }
}

function* kubeletDueActions(pod: Pod, moment: Moment): Generator<DueAction> {
  const statuses = pod.status?.containerStatuses ?? [];
  if (statuses.length === 0) {
    yield dueAction('kubelet', pod, 'has no status from its kubelet');
  }
  const isRunning = moment.running.some(({ podUid }) => podUid === pod.metadata?.uid);
  const isHollow = pod.spec?.nodeName?.startsWith('hollow-') === true;
  if (isPodReady(pod) && !isRunning && !isHollow) {
    yield dueAction('kubelet', pod, 'is ready, and no container of it runs');
  }
  const hasVolumes = claimsOf(pod).every((key) => {
    const claim = moment.get(resources.persistentvolumeclaims, key);
    return claim?.status?.phase === 'Bound' && !isBeingDeleted(claim);
  });
  const outcome = outcomeOf(pod);
  if (outcome === undefined || !hasVolumes) {
    return;
  }
  const isReached = {
    ready: isPodReady(pod),
    unready: pod.status?.phase === 'Running',
    restarts: statuses.some(({ restartCount }) => restartCount > 0),
    succeeds: false,
    fails: false,
  };
  if (!isReached[outcome]) {
    yield dueAction('kubelet', pod, `is ${pod.status?.phase}, and should be a pod that is "${outcome}"`, START_MS);
  }
}

function* schedulingDueActions(pod: Pod, moment: Moment): Generator<DueAction> {
  const { affinity, topologySpreadConstraints, schedulingGates, resourceClaims } = pod.spec ?? {};
  // The model does not know these well enough to say that a pod fits.
  if ((affinity?.podAffinity ?? topologySpreadConstraints ?? schedulingGates ?? resourceClaims) !== undefined) {
    return;
  }
  const others = moment.list(resources.pods).filter((each) => each !== pod && !isPodTerminal(each));
  const nodes = moment.list(resources.nodes).filter((node) => reachesVolumes(pod, node, moment));
  const podsOn = ({ metadata }: Node) =>
    others.filter(({ spec, status }) => (spec?.nodeName || status?.nominatedNodeName) === metadata?.name);
  if (nodes.some((node) => unfitReason(pod, node, podsOn(node)) === undefined)) {
    yield dueAction(
      'scheduler',
      pod,
      'fits a node, and is not bound',
      claimsOf(pod).length > 0 ? 2 * PROMPTLY_MS : PROMPTLY_MS,
    );
    return;
  }
  if (pod.spec?.preemptionPolicy === 'Never' || pod.status?.nominatedNodeName) {
    return;
  }
  const stay = (node: Node) =>
    podsOn(node).filter((other) => priorityOf(other) >= priorityOf(pod) || !other.spec?.nodeName);
  if (nodes.some((node) => unfitReason(pod, node, stay(node)) === undefined)) {
    yield dueAction('scheduler', pod, 'could preempt, and has no nominated node');
  }
}

/** A claim without a volume counts only if the cluster's own provisioner makes one on any node. */
function reachesVolumes(pod: Pod, node: Node, moment: Moment): boolean {
  return claimsOf(pod).every((key) => {
    const claim = moment.get(resources.persistentvolumeclaims, key);
    if (claim === undefined || isBeingDeleted(claim) || claim.spec?.accessModes?.join() !== 'ReadWriteOnce') {
      return false;
    }
    if (!claim.spec.volumeName) {
      const selected = claim.metadata?.annotations?.['volume.kubernetes.io/selected-node'] ?? node.metadata?.name;
      return claim.spec.storageClassName === 'local-path' && selected === node.metadata?.name;
    }
    const volume = moment.get(resources.persistentvolumes, claim.spec.volumeName);
    const required = volume?.spec?.nodeAffinity?.required;
    return volume !== undefined && (required === undefined || nodeSelectorMatches(required, node));
  });
}
