// Why the controllers of StatefulSets and DaemonSets may create and delete pods.
import {
  type ApiObject,
  type ControllerRevision,
  controllerOf,
  type DaemonSet,
  isPodReady,
  isPodTerminal,
  type Pod,
  type PodTemplateSpec,
  resources,
  type StatefulSet,
} from '@wherry/api';
import {
  daemonNodeOf,
  isSameTemplate,
  isServing,
  keyBeside,
  ordinalOf,
  ownedBy,
  wantsNode,
} from '../history/objects.ts';
import { activePods, creates, deletes, ownersSeen, type Rule, rule, unless, type WriteContext } from './rule.ts';

/** Whether a pod of a StatefulSet or a DaemonSet may have been made from another template than this one. */
function mayBeOutdated(
  { view }: WriteContext<Pod>,
  pod: Pod,
  owner: ApiObject,
  template: PodTemplateSpec | undefined,
): boolean {
  const hash = pod.metadata?.labels?.['controller-revision-hash'];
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
  if (set.spec?.podManagementPolicy === 'Parallel') return true;
  const goesFirst = (pod: Pod) => ordinalOf(pod) > ordinalOf(object) && !isMember(set, ordinalOf(pod));
  return view.some(resources.pods, ({ objects }) => !ownedBy(set, objects).some(goesFirst));
}

function isUpdatedByController({ spec }: StatefulSet, ordinal: number): boolean {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  return type !== 'OnDelete' && ordinal >= (spec?.ordinals?.start ?? 0) + (rollingUpdate?.partition ?? 0);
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
      if (sets.length === 0) return 'its StatefulSet had fewer replicas';
      const isItsTurn = (set: StatefulSet) =>
        set.spec?.podManagementPolicy === 'Parallel' ||
        !isMember(set, ordinal - 1) ||
        decision.view.existing(resources.pods, keyBeside(set, `${set.metadata?.name}-${ordinal - 1}`)).some(isServing);
      return unless(sets.some(isItsTurn), 'the pod before it was not ready');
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
      if (pods.some(isPodTerminal)) return undefined;
      const shrinking = sets.filter((set) => !isMember(set, ordinalOf(object)));
      if (shrinking.some((set) => mayRemoveSurplus(decision, set))) return undefined;
      if (shrinking.length > 0 && shrinking.length === sets.length) return 'a surplus pod after it was still there';
      const changed = sets.filter((set) => pods.some((pod) => mayBeOutdated(decision, pod, set, set.spec?.template)));
      if (changed.length === 0) return 'it was wanted, had not ended and was up to date';
      const updating = changed.filter((set) => isUpdatedByController(set, ordinalOf(object)));
      if (updating.length === 0) return 'its update strategy leaves it alone';
      const isItsTurn = (set: StatefulSet) =>
        (set.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1) !== 1 ||
        !isMember(set, ordinalOf(object) + 1) ||
        view.existing(resources.pods, keyBeside(set, `${set.metadata?.name}-${ordinalOf(object) + 1}`)).some(isServing);
      return unless(updating.some(isItsTurn) || !pods.every(isPodReady), 'the pod after it was not ready');
    },
  }),
];

/** Whether a rolling update may leave one more node without a ready pod. */
function maySparePod(decision: WriteContext<Pod>, set: DaemonSet): boolean {
  const { maxUnavailable = 1, maxSurge } = set.spec?.updateStrategy?.rollingUpdate ?? {};
  if (typeof maxUnavailable !== 'number' || maxSurge || set.spec?.minReadySeconds) return true;
  const { view } = decision;
  const wanted = view.history
    .keys('Node')
    .filter((name) => view.versions(resources.nodes, name).every((node) => node !== undefined && wantsNode(set, node)));
  return view.some(resources.pods, (snapshot) => {
    const served = activePods(set, snapshot, decision).filter(isPodReady).map(daemonNodeOf);
    return wanted.filter((name) => !served.includes(name)).length < maxUnavailable;
  });
}

export const daemonSetRules: readonly Rule[] = [
  rule({
    what: 'pods that a DaemonSet created',
    author: 'daemon-set-controller',
    resource: resources.pods,
    applies: creates,
    violation(decision) {
      const node = daemonNodeOf(decision.object);
      const lacksPod = (set: DaemonSet) => {
        const most = set.spec?.updateStrategy?.rollingUpdate?.maxSurge ? 2 : 1;
        return decision.view.some(
          resources.pods,
          (snapshot) => activePods(set, snapshot, decision).filter((pod) => daemonNodeOf(pod) === node).length < most,
        );
      };
      return unless(ownersSeen(decision, resources.daemonsets).some(lacksPod), `${node} had a pod of its DaemonSet`);
    },
  }),
  rule({
    what: 'pods that a DaemonSet deleted',
    author: 'daemon-set-controller',
    resource: resources.pods,
    applies: deletes,
    violation(decision) {
      const { view, key, object } = decision;
      const nodeName = daemonNodeOf(object) ?? '';
      const pods = view.existing(resources.pods, key);
      const isUnwanted = (set: DaemonSet) =>
        view.versions(resources.nodes, nodeName).some((node) => node === undefined || !wantsNode(set, node)) ||
        pods.some(isPodTerminal) ||
        view.some(
          resources.pods,
          ({ objects }) => ownedBy(set, objects).filter((pod) => daemonNodeOf(pod) === nodeName).length > 1,
        );
      const sets = ownersSeen(decision, resources.daemonsets);
      if (sets.some(isUnwanted)) return undefined;
      const updating = sets.filter((set) => pods.some((pod) => mayBeOutdated(decision, pod, set, set.spec?.template)));
      if (updating.length === 0) return `it was the only one on ${nodeName}, and up to date`;
      const mayGo = !pods.every(isPodReady) || updating.some((set) => maySparePod(decision, set));
      return unless(mayGo, 'that exceeds maxUnavailable');
    },
  }),
];
