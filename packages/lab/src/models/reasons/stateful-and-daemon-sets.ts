// Why the controllers of StatefulSets and DaemonSets may create and delete pods.
import {
  type ApiObject,
  type ControllerRevision,
  controllerOf,
  type DaemonSet,
  isBeingDeleted,
  isPodActive,
  isPodReady,
  isPodTerminal,
  type Node,
  type Pod,
  type PodTemplateSpec,
  resources,
  type StatefulSet,
  scaledValue,
} from '@wherry/api';
import {
  claimsOf,
  daemonNodeOf,
  isSameTemplate,
  keyBeside,
  noExecuteTaints,
  ordinalOf,
  ownedBy,
  revisionHashOf,
  shunsNode,
  wantsNode,
} from '../history/objects.ts';
import type { Snapshot } from '../history/view.ts';
import {
  activePods,
  creates,
  deletes,
  mayBeAvailable,
  mustBeAvailable,
  objectionTo,
  ownersSeen,
  type Rule,
  rule,
  unless,
  type WriteContext,
} from './rule.ts';

/** Whether a pod of a StatefulSet or a DaemonSet may have been made from another template than this one. */
function mayBeOutdated(
  { view }: WriteContext<Pod>,
  pod: Pod,
  owner: ApiObject,
  template: PodTemplateSpec | undefined,
): boolean {
  const hash = revisionHashOf(pod);
  const names = [hash, `${owner.metadata?.name}-${hash}`];
  const revisions = names.flatMap((name) =>
    view.history.writesOf<ControllerRevision>('ControllerRevision.apps', keyBeside(pod, name)),
  );
  const data = revisions[0]?.after?.data as { readonly spec?: { readonly template?: PodTemplateSpec } } | undefined;
  // Two revisions can have the same template, and only the newer one counts.
  const wasReplaced = revisions.some(
    ({ after }) => after === undefined || controllerOf(after.metadata)?.uid !== owner.metadata?.uid,
  );
  return wasReplaced || !isSameTemplate(data?.spec?.template, template);
}

function isMember({ spec }: StatefulSet, ordinal: number): boolean {
  const first = spec?.ordinals?.start ?? 0;
  return ordinal >= first && ordinal < first + (spec?.replicas ?? 1);
}

/** An ordered StatefulSet removes its surplus pods one at a time, from the highest ordinal down. */
function mayRemoveSurplus({ view, object }: WriteContext<Pod>, set: StatefulSet): boolean {
  if (set.spec?.podManagementPolicy === 'Parallel') {
    return true;
  }
  const goesFirst = (pod: Pod) => ordinalOf(pod) > ordinalOf(object) && !isMember(set, ordinalOf(pod));
  return view.some(resources.pods, ({ objects }) => !ownedBy(set, objects).some(goesFirst));
}

function isUpdatedByController({ spec }: StatefulSet, ordinal: number): boolean {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  return type !== 'OnDelete' && ordinal >= (spec?.ordinals?.start ?? 0) + (rollingUpdate?.partition ?? 0);
}

/** Whether the pods of those ordinals of a StatefulSet that pass a test can all have been available. */
function wereAvailable(decision: WriteContext<Pod>, set: StatefulSet, test: (ordinal: number) => boolean): boolean {
  const { replicas = 1, ordinals, minReadySeconds } = set.spec ?? {};
  const members = Array.from({ length: replicas }, (_, index) => index + (ordinals?.start ?? 0));
  return members.filter(test).every((ordinal) => {
    const versions = decision.view.existing(resources.pods, keyBeside(set, `${set.metadata?.name}-${ordinal}`));
    return versions.some((pod) => mayBeAvailable(decision, pod, minReadySeconds));
  });
}

function hasIdentity(pod: Pod, { spec }: StatefulSet): boolean {
  const { name } = pod.metadata ?? {};
  const claims = (spec?.volumeClaimTemplates ?? []).map(({ metadata }) => keyBeside(pod, `${metadata?.name}-${name}`));
  const hasHostname = pod.spec?.hostname === name && (pod.spec?.subdomain ?? '') === (spec?.serviceName ?? '');
  return hasHostname && claims.every((key) => claimsOf(pod).includes(key));
}

/** A pod below the partition comes back at the current revision, if the controller can find that. */
function keepsPartition({ object: pod, view }: WriteContext<Pod>, set: StatefulSet): boolean {
  const { ordinals, updateStrategy } = set.spec ?? {};
  if (ordinalOf(pod) >= (ordinals?.start ?? 0) + (updateStrategy?.rollingUpdate?.partition ?? 0)) {
    return true;
  }
  const { currentRevision } = set.status ?? {};
  const versions = view.versions(resources.controllerrevisions, keyBeside(set, currentRevision));
  return (
    revisionHashOf(pod) === currentRevision ||
    versions.some((each) => controllerOf(each?.metadata)?.uid !== set.metadata?.uid)
  );
}

export const statefulSetRules: readonly Rule[] = [
  rule({
    what: 'pods that a StatefulSet created',
    author: 'statefulset-controller',
    resource: resources.pods,
    applies: creates,
    violation(decision) {
      const ordinal = ordinalOf(decision.object);
      const sets = ownersSeen(decision, resources.statefulsets).filter((set) => isMember(set, ordinal));
      if (sets.length === 0) {
        return 'its StatefulSet had fewer replicas';
      }
      if (sets.every(isBeingDeleted)) {
        return 'its StatefulSet was being deleted';
      }
      if (!sets.some((set) => hasIdentity(decision.object, set))) {
        return 'it lacks its hostname or its claims';
      }
      if (!sets.some((set) => keepsPartition(decision, set))) {
        return 'the partition keeps it at the current revision';
      }
      const isItsTurn = (set: StatefulSet) =>
        set.spec?.podManagementPolicy === 'Parallel' || wereAvailable(decision, set, (other) => other < ordinal);
      return unless(sets.some(isItsTurn), 'a pod before it was not available');
    },
  }),
  rule({
    what: 'pods that a StatefulSet deleted',
    author: 'statefulset-controller',
    resource: resources.pods,
    applies: deletes,
    violation(decision) {
      const { view, key, object } = decision;
      const pods = view.existing(resources.pods, key);
      const sets = ownersSeen(decision, resources.statefulsets);
      if (pods.some(isPodTerminal)) {
        return undefined;
      }
      const shrinking = sets.filter((set) => !isMember(set, ordinalOf(object)));
      const mayChange = (set: StatefulSet) =>
        set.spec?.podManagementPolicy === 'Parallel' ||
        wereAvailable(decision, set, (other) => other !== ordinalOf(object));
      if (!sets.some(mayChange)) {
        return 'another pod of its StatefulSet was not available';
      }
      if (shrinking.some((set) => mayRemoveSurplus(decision, set))) {
        return undefined;
      }
      if (shrinking.length > 0 && shrinking.length === sets.length) {
        return 'a surplus pod after it was still there';
      }
      const changed = sets.filter((set) => pods.some((pod) => mayBeOutdated(decision, pod, set, set.spec?.template)));
      if (changed.length === 0) {
        return 'it was wanted, had not ended and was up to date';
      }
      const updating = changed.filter((set) => isUpdatedByController(set, ordinalOf(object)));
      if (updating.length === 0) {
        return 'its update strategy leaves it alone';
      }
      const isItsTurn = (set: StatefulSet) =>
        (set.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1) !== 1 ||
        wereAvailable(decision, set, (other) => other > ordinalOf(object));
      return unless(updating.some(isItsTurn) || !pods.every(isPodReady), 'a pod after it was not available');
    },
  }),
  rule({
    what: 'claims that a StatefulSet gave an owner',
    author: 'statefulset-controller',
    resource: resources.persistentvolumeclaims,
    applies: ({ before, after }) =>
      ![undefined, controllerOf(before?.metadata)?.uid].includes(controllerOf(after?.metadata)?.uid),
    violation({ object: claim, after, view }) {
      const { kind, name = '' } = controllerOf(after?.metadata) ?? {};
      const isPod = kind === 'Pod';
      const sets = view.existing(resources.statefulsets, keyBeside(claim, isPod ? name.replace(/-\d+$/, '') : name));
      const givesUp = (set: StatefulSet) => {
        const { whenDeleted, whenScaled } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
        return isPod ? whenScaled === 'Delete' && !isMember(set, ordinalOf(claim)) : whenDeleted === 'Delete';
      };
      return unless(sets.some(givesUp), `the retention policy does not let it go with the ${kind}`);
    },
  }),
];

/** The most nodes that a bound of a rolling update can have stood for. */
function boundOf({ view }: WriteContext<Pod>, { spec }: DaemonSet, field: 'maxSurge' | 'maxUnavailable'): number {
  return scaledValue(spec?.updateStrategy?.rollingUpdate?.[field] ?? 0, view.history.keys('Node').length, 'up') ?? 0;
}

/** The names of the nodes on which the controller must have wanted a pod. */
function wantedNodes({ view }: WriteContext<Pod>, set: DaemonSet): readonly string[] {
  return view.history
    .keys('Node')
    .filter((name) => view.versions(resources.nodes, name).every((node) => node !== undefined && wantsNode(set, node)));
}

function objectionToDaemon(decision: WriteContext<Pod>, set: DaemonSet, snapshot: Snapshot<Pod>): string | undefined {
  const { object: created, view } = decision;
  const nodeName = daemonNodeOf(created) ?? '';
  if (isBeingDeleted(set) || view.existing(resources.nodes, nodeName).every((node) => shunsNode(set, node))) {
    return `its DaemonSet wanted no pod on ${nodeName}`;
  }
  const podsOn = Map.groupBy(activePods(set, snapshot, decision), daemonNodeOf);
  const [old, second] = podsOn.get(nodeName) ?? [];
  if (old === undefined) {
    return undefined;
  }
  const maxSurge = boundOf(decision, set, 'maxSurge');
  if (maxSurge === 0 || second !== undefined || revisionHashOf(old) === revisionHashOf(created)) {
    return `${nodeName} had a pod of its DaemonSet`;
  }

  // A pod that is not available is replaced without regard to maxSurge.
  const isAvailable = (pod: Pod) => mustBeAvailable(decision, pod, set.spec?.minReadySeconds);
  const surging = wantedNodes(decision, set).filter((name) => {
    const pods = podsOn.get(name) ?? [];
    return pods.length > 1 && pods.some(isAvailable);
  });
  return unless(!isAvailable(old) || surging.length < maxSurge, 'that exceeds maxSurge');
}

function objectionToRemoval(decision: WriteContext<Pod>, set: DaemonSet, snapshot: Snapshot<Pod>): string | undefined {
  const { object, view } = decision;
  const { template, updateStrategy, minReadySeconds } = set.spec ?? {};
  const nodeName = daemonNodeOf(object) ?? '';
  const here = ownedBy(set, snapshot.objects).filter((each) => daemonNodeOf(each) === nodeName);
  const pod = here.find(({ metadata }) => metadata?.uid === object.metadata?.uid);
  if (pod === undefined) {
    return 'it did not belong to its DaemonSet';
  }
  // Only NoExecute drives a pod away that is there already.
  const mayStayOn = (node: Node | undefined) =>
    node !== undefined && wantsNode(set, { ...node, spec: { taints: noExecuteTaints(node) } });
  if (isPodTerminal(pod) || !view.versions(resources.nodes, nodeName).every(mayStayOn)) {
    return undefined;
  }

  const isOutdated = (each: Pod) => mayBeOutdated(decision, each, set, template);
  const isAvailable = (each: Pod) => mayBeAvailable(decision, each, minReadySeconds);
  const surges = boundOf(decision, set, 'maxSurge') > 0;
  const takesOver = (other: Pod) => !surges || !isOutdated(pod) || isOutdated(other) || isAvailable(other);
  if (here.some((other) => other !== pod && isPodActive(other) && takesOver(other))) {
    return undefined;
  }
  if (!isOutdated(pod)) {
    return `it was the only one on ${nodeName}, and up to date`;
  }
  if (updateStrategy?.type === 'OnDelete') {
    return 'its update strategy leaves it alone';
  }
  if (!mustBeAvailable(decision, pod, minReadySeconds)) {
    return undefined;
  }

  const wanted = wantedNodes(decision, set);
  if (surges) {
    return unless(!wanted.includes(nodeName), 'its successor was not available');
  }
  const served = activePods(set, snapshot, decision).filter(isAvailable).map(daemonNodeOf);
  const unavailable = wanted.filter((name) => !served.includes(name)).length;
  return unless(unavailable < Math.max(1, boundOf(decision, set, 'maxUnavailable')), 'that exceeds maxUnavailable');
}

export const daemonSetRules: readonly Rule[] = [
  rule({
    what: 'pods that a DaemonSet created',
    author: 'daemon-set-controller',
    resource: resources.pods,
    applies: creates,
    violation: (decision) =>
      objectionTo(decision, ownersSeen(decision, resources.daemonsets), (set, pods) =>
        objectionToDaemon(decision, set, pods),
      ),
  }),
  rule({
    what: 'pods that a DaemonSet deleted',
    author: 'daemon-set-controller',
    resource: resources.pods,
    applies: deletes,
    violation: (decision) =>
      objectionTo(decision, ownersSeen(decision, resources.daemonsets), (set, pods) =>
        objectionToRemoval(decision, set, pods),
      ),
  }),
];

export const revisionRules: readonly Rule[] = ['statefulset-controller', 'daemon-set-controller'].map((author) =>
  rule({
    what: 'ControllerRevisions that were deleted',
    author,
    resource: resources.controllerrevisions,
    applies: deletes,
    violation({ object: revision, view }) {
      const hash = revisionHashOf(revision) ?? revision.metadata?.name;
      const uses = (pod: Pod) =>
        revisionHashOf(pod) === hash && controllerOf(pod.metadata)?.uid === controllerOf(revision.metadata)?.uid;
      return unless(
        view.some(resources.pods, ({ objects }) => !objects.some(uses)),
        'a pod was made from it',
      );
    },
  }),
);
