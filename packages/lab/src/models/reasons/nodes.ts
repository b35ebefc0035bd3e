// Why a pod may be bound, preempted, evicted or removed, and why a node may be given up.
import {
  getCondition,
  isBeingDeleted,
  isPodTerminal,
  type Node,
  nodeSelectorMatches,
  type Pod,
  resources,
} from '@wherry/api';
import { unfitReason } from '../../checks/placement.ts';
import { claimsOf, isNodeReady, noExecuteTaints, priorityOf, toleratedMs } from '../history/objects.ts';
import { isBinding } from '../history/process-follower.ts';
import type { Write } from '../history/store-history.ts';
import type { Snapshot, View } from '../history/view.ts';
import { deletes, type Rule, rule, unless, type WriteContext } from './rule.ts';

/** The pods that take room on a node, with the scheduler's own bindings that the snapshot does not have yet. */
function podsOn(
  nodeName: string,
  { revision, objects }: Snapshot<Pod>,
  { earlier, key }: WriteContext<Pod>,
): readonly Pod[] {
  const assumed = earlier.filter((each) => each.revision > revision && each.key !== key && isBinding(each));
  const pods: readonly Pod[] = [...objects, ...assumed.flatMap(({ after }) => after ?? [])];
  return pods.filter((pod) => pod.spec?.nodeName === nodeName && !isPodTerminal(pod));
}

/** A pod with volumes or devices waits for them between the choice of its node and its binding. */
function viewOfChoice({ view, object: pod, kind, key }: WriteContext<Pod>): View {
  if (claimsOf(pod).length === 0 && pod.spec?.resourceClaims === undefined) {
    return view;
  }
  const creation = view.history.writesOf(kind, key).find(({ after }) => after?.metadata?.uid === pod.metadata?.uid);
  return view.since(creation?.revision ?? 0);
}

function volumeViolation(
  { object: pod, view, revision }: WriteContext<Pod>,
  nodes: readonly Node[],
): string | undefined {
  const state = view.history.stateAt(revision);
  for (const key of claimsOf(pod)) {
    const names = view.existing(resources.persistentvolumeclaims, key).flatMap(({ spec }) => spec?.volumeName || []);
    if (names.length === 0) {
      return `its claim ${key} had no volume`;
    }
    const reaches = (name: string) => {
      const required = state.get(resources.persistentvolumes, name)?.spec?.nodeAffinity?.required;
      return required === undefined || nodes.some((node) => nodeSelectorMatches(required, node));
    };
    if (!names.some(reaches)) {
      return `the volume of its claim ${key} is on another node`;
    }
  }
  return undefined;
}

const schedulerRules = [
  rule({
    what: 'pods that were bound',
    author: 'scheduler',
    resource: resources.pods,
    applies: isBinding,
    violation(decision) {
      const view = viewOfChoice(decision);
      const nodeName = decision.after?.spec?.nodeName ?? '';
      const nodes = view.existing(resources.nodes, nodeName);
      if (nodes.length === 0) {
        return `${nodeName} did not exist`;
      }

      let reasons: readonly (string | undefined)[] = [];
      for (const snapshot of view.snapshots(resources.pods)) {
        const others = podsOn(nodeName, snapshot, decision);
        reasons = nodes.map((node) => unfitReason(decision.object, node, others));
        const fits = reasons.includes(undefined);
        if (fits) {
          return volumeViolation(decision, nodes);
        }
      }
      return `${nodeName} ${reasons.at(-1)}`;
    },
  }),
  rule({
    what: 'pods that were preempted',
    author: 'scheduler',
    resource: resources.pods,
    applies: deletes,
    violation({ object: victim, view }) {
      const waiting = view
        .all(resources.pods)
        .filter(({ spec }) => !spec?.nodeName && spec?.preemptionPolicy !== 'Never');
      const preemptors = waiting.filter((pod) => priorityOf(pod) > priorityOf(victim));
      if (preemptors.length === 0) {
        return 'no pod of a higher priority waited';
      }
      // Other pods of the node may matter to a preemptor too, so this asks only whether an empty node would do.
      // A victim whose binding is still on its way takes room on a node that only the scheduler knows.
      const nodeName = victim.spec?.nodeName;
      const nodes = nodeName ? view.existing(resources.nodes, nodeName) : view.all(resources.nodes);
      const helps = preemptors.some((pod) => nodes.some((node) => unfitReason(pod, node, []) === undefined));
      return unless(helps, 'no waiting pod of a higher priority could use its node');
    },
  }),
];

/** The clocks of the store's history and of a daemon are read at different moments of one event. */
const ROUNDING_MS = 10;

const isUnknown = (node: Node | undefined): boolean =>
  getCondition(node?.status?.conditions, 'Ready')?.status === 'Unknown';
const hasConditionTaint = (node: Node | undefined): boolean =>
  noExecuteTaints(node).some(({ key }) => /^node\.kubernetes\.io\/(unreachable|not-ready)$/.test(key));

/**
 * The earliest time at which a pod's toleration can have ended. As upstream, a timer that one taint has started runs on
 * while any other is there. The end of all taints cancels it, but only if the controller has seen that.
 */
function tolerationEndMs({ object: pod, key, view, idleViews, process }: WriteContext<Pod>, nodeName: string): number {
  const { history } = view;
  const bound = history
    .writesOf<Pod>('Pod', key)
    .filter(({ after }) => after?.metadata?.uid === pod.metadata?.uid && after?.spec?.nodeName);
  const [arrival] = bound;
  if (arrival?.after === undefined || process.hadClockFault) {
    return 0;
  }

  // An eviction that has begun is carried through.
  const marking = bound.find(({ after }) => getCondition(after?.status?.conditions, 'DisruptionTarget'));
  const decidedAt = Math.min(view.lastRevision, marking?.revision ?? view.lastRevision);
  const isUntainted = (node: Node | undefined) => node !== undefined && noExecuteTaints(node).length === 0;
  const cancelled = idleViews.findLast(
    (idle) => idle.lastRevision < decidedAt && idle.versions(resources.nodes, nodeName).every(isUntainted),
  );

  const versions = [arrival.after, pod];
  const timeOf = ({ revision, atMs }: Write) => (revision > history.firstRevision ? atMs : Number.NEGATIVE_INFINITY);
  const ends = history
    .writesOf<Node>('Node', nodeName)
    .filter(({ revision }) => revision > (cancelled?.lastRevision ?? 0) && revision <= view.lastRevision)
    .flatMap((write) => {
      const allowedMs = Math.min(...versions.map((version) => toleratedMs(version, write.after)));
      return Number.isFinite(allowedMs) ? Math.max(timeOf(write), timeOf(arrival)) + allowedMs : [];
    });
  return Math.min(...ends);
}

const nodeRules = [
  rule({
    what: 'nodes that were marked as unknown',
    author: 'node-controller',
    resource: resources.nodes,
    applies: ({ before, after }) => isUnknown(after) && !isUnknown(before),
    violation({ key, view, sentMs, nodeGraceMs, process }) {
      const { history } = view;
      const kind = 'Lease.coordination.k8s.io';
      const heartbeat = history.writeAt(kind, `kube-node-lease/${key}`, view.firstRevision(kind));
      if (heartbeat === undefined || heartbeat.revision <= history.firstRevision || process.hadClockFault) {
        return undefined;
      }
      const silentMs = sentMs - heartbeat.atMs;
      return unless(silentMs + ROUNDING_MS >= nodeGraceMs, `its Lease had been renewed ${silentMs} ms before`);
    },
  }),
  rule({
    what: 'nodes that were tainted',
    author: 'node-controller',
    resource: resources.nodes,
    applies: ({ before, after }) => hasConditionTaint(after) && !hasConditionTaint(before),
    violation: ({ key, view }) => (view.existing(resources.nodes, key).every(isNodeReady) ? 'it was Ready' : undefined),
  }),
  rule({
    what: 'pods that a taint evicted',
    author: 'node-controller',
    resource: resources.pods,
    applies: deletes,
    violation(decision) {
      const { object: pod, view, sentMs } = decision;
      const nodeName = pod.spec?.nodeName ?? '';
      const allowedMs = Math.min(...view.existing(resources.nodes, nodeName).map((node) => toleratedMs(pod, node)));
      if (!Number.isFinite(allowedMs)) {
        return `no taint of ${nodeName} drove it away`;
      }
      const leftMs = tolerationEndMs(decision, nodeName) - sentMs;
      return unless(leftMs <= ROUNDING_MS, `${leftMs} ms of its toleration were left`);
    },
  }),
  rule({
    what: 'pods that the pod garbage collector removed',
    author: 'pod-garbage-collector',
    resource: resources.pods,
    applies: deletes,
    violation({ key, view, earlier }) {
      // The collector marks a pod as Failed before it removes it, so that phase does not justify the removal.
      const hasEndedIt = earlier.some(
        (each) => each.key === key && each.before !== undefined && !isPodTerminal(each.before),
      );
      const isAbandoned = (pod: Pod) => {
        if (!pod.spec?.nodeName) {
          return isBeingDeleted(pod);
        }
        const isOutOfService = (node: Node) =>
          !isNodeReady(node) && node.spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service');
        return view
          .versions(resources.nodes, pod.spec.nodeName)
          .some((node) => !node || (isBeingDeleted(pod) && isOutOfService(node)));
      };
      return unless(
        view.existing(resources.pods, key).some((pod) => (isPodTerminal(pod) && !hasEndedIt) || isAbandoned(pod)),
        'its node may still run it',
      );
    },
  }),
  rule({
    what: 'pods that a kubelet removed',
    author: 'kubelet',
    resource: resources.pods,
    applies: deletes,
    violation({ object, containerRuns, sentMs }) {
      if (!isBeingDeleted(object)) {
        return 'nobody had deleted it';
      }
      const own = containerRuns.filter(
        ({ podUid, startedMs }) => podUid === object.metadata?.uid && startedMs < sentMs,
      );
      return unless(
        own.every(({ endedMs }) => endedMs !== undefined && endedMs <= sentMs),
        'a container of it still ran',
      );
    },
  }),
];

/** Only the kubelet, which has stopped the containers, and the pod garbage collector may skip a grace period. */
const gracefulRules = [
  'replicaset-controller',
  'statefulset-controller',
  'daemon-set-controller',
  'job-controller',
  'node-controller',
  'scheduler',
].map((author) =>
  rule({
    what: 'grace periods of deleted pods',
    author,
    resource: resources.pods,
    applies: deletes,
    violation({ object: pod, after }) {
      const needsTime =
        Boolean(pod.spec?.nodeName) && !isPodTerminal(pod) && Number(pod.spec?.terminationGracePeriodSeconds) > 0;
      const isForced = !isBeingDeleted(pod) && Number(after?.metadata?.deletionGracePeriodSeconds ?? 0) === 0;
      return needsTime && isForced ? 'it was due a grace period, and got none' : undefined;
    },
  }),
);

export const nodeAndPodRules: readonly Rule[] = [...schedulerRules, ...nodeRules, ...gracefulRules];
