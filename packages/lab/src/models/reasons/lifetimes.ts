// Why the garbage collector and the controllers of namespaces, claims and budgets may delete, or let a deletion go on.
import {
  type ApiObject,
  controllerOf,
  isBeingDeleted,
  isPodTerminal,
  type OwnerReference,
  objectKey,
  type Pod,
  type ReplicaSet,
  resources,
  resourceTable,
} from '@wherry/api';
import { claimsOf, isCoveredBy, isServing, keyBeside, refersTo } from '../history/objects.ts';
import { kindOf } from '../history/store-history.ts';
import { deletes, type Rule, removesFinalizer, rule, unless, type WriteContext } from './rule.ts';

const COLLECTOR = 'generic-garbage-collector';

const named = (object: ApiObject): string => `${object.kind} ${objectKey(object)}`;

/**
 * Whether an owner was gone, or waited for its dependents. A cache that lacks the owner proves nothing, because it may
 * not have heard of it yet. So this asks the store, in which an owner that is gone stays gone.
 */
function hasLetGo(reference: OwnerReference, { object, view }: WriteContext<ApiObject>): boolean {
  const kind = kindOf(reference);
  const writes = [keyBeside(object, reference.name), reference.name].flatMap((key) => {
    const last = view.history.writeAt(kind, key, view.lastRevision);
    return last?.after?.metadata?.uid === reference.uid ? view.existing(kind, key) : [];
  });
  return writes.length === 0 || writes.some(({ metadata }) => metadata?.finalizers?.includes('foregroundDeletion'));
}

const collectorRules = [
  rule({
    what: 'objects that the garbage collector deleted',
    author: COLLECTOR,
    applies: deletes,
    violation(decision) {
      const isGarbage = ({ metadata }: ApiObject) => {
        const owners = metadata?.ownerReferences ?? [];
        return owners.length > 0 && owners.every((owner) => hasLetGo(owner, decision));
      };
      return unless(
        decision.view.existing(decision.kind, decision.key).some(isGarbage),
        'it had a living owner, or never had one',
      );
    },
  }),
  rule({
    what: 'owner references that the garbage collector removed',
    author: COLLECTOR,
    applies: ({ before, after }) =>
      after !== undefined &&
      (after.metadata?.ownerReferences ?? []).length < (before?.metadata?.ownerReferences ?? []).length,
    violation(decision) {
      const { object, after, view } = decision;
      const kept = after?.metadata?.ownerReferences?.map(({ uid }) => uid) ?? [];
      const orphans = (owner: OwnerReference) =>
        [keyBeside(object, owner.name), owner.name].some((key) =>
          view.existing(kindOf(owner), key).some(isBeingDeleted),
        );
      const living = object.metadata?.ownerReferences?.find(
        (owner) => !kept.includes(owner.uid) && !hasLetGo(owner, decision) && !orphans(owner),
      );
      return living && `it dropped the living owner ${living.kind} ${living.name}`;
    },
  }),
  rule({
    what: 'owners whose dependents were orphaned',
    author: COLLECTOR,
    applies: removesFinalizer('orphan'),
    violation({ object, view }) {
      const [dependent] = view.always((other) => refersTo(other, object) !== undefined).filter(isBuiltIn);
      return dependent && `${named(dependent)} still named it as an owner`;
    },
  }),
  rule({
    what: 'owners that were deleted in the foreground',
    author: COLLECTOR,
    applies: removesFinalizer('foregroundDeletion'),
    violation({ object, view }) {
      const [dependent] = view
        .always((other) => refersTo(other, object)?.blockOwnerDeletion === true)
        .filter(isBuiltIn);
      return dependent && `${named(dependent)} still blocked its deletion`;
    },
  }),
];

/** The garbage collector may not have discovered a custom resource yet. */
const isBuiltIn = (object: ApiObject): boolean => resourceTable.some((each) => kindOf(each) === kindOf(object));

const namespaceRules = [
  rule({
    what: 'namespaces that were emptied',
    author: 'namespace-controller',
    resource: resources.namespaces,
    applies: ({ after }) => after === undefined,
    violation({ key, object, view }) {
      const { history } = view;
      const marking = history
        .writesOf('Namespace', key)
        .find(({ after }) => after?.metadata?.uid === object.metadata?.uid && isBeingDeleted(after ?? {}));
      // An API server whose cache lags admits objects into a namespace that is terminating, and those may be left.
      const older = new Set(
        history
          .stateAt(marking?.revision ?? 0)
          .all()
          .map(({ metadata }) => metadata?.uid),
      );
      const left = history
        .stateAt(view.lastRevision)
        .all()
        .find(({ metadata }) => metadata?.namespace === key && older.has(metadata.uid));
      return left && `it still had ${named(left)}`;
    },
  }),
];

const claimRules = [
  rule({
    what: 'claims that were released for deletion',
    author: 'pvc-protection-controller',
    resource: resources.persistentvolumeclaims,
    applies: removesFinalizer('kubernetes.io/pvc-protection'),
    violation({ key, view }) {
      const uses = (pod: Pod) =>
        Boolean(pod.spec?.nodeName) && !isPodTerminal(pod) && !isBeingDeleted(pod) && claimsOf(pod).includes(key);
      return unless(
        view.some(resources.pods, ({ objects }) => !objects.some(uses)),
        'a pod used it',
      );
    },
  }),
  rule({
    what: 'volumes that were deleted after use',
    author: 'local-path',
    resource: resources.persistentvolumes,
    applies: deletes,
    violation({ object: { spec }, view }) {
      const { namespace, name, uid } = spec?.claimRef ?? {};
      const claims = view.versions(resources.persistentvolumeclaims, `${namespace}/${name}`);
      return unless(claims.at(-1)?.metadata?.uid !== uid, 'its claim existed');
    },
  }),
];

const budgetRules = [
  rule({
    what: 'pods that a budget expected',
    author: 'disruption-controller',
    resource: resources.poddisruptionbudgets,
    applies: ({ after }) =>
      typeof after?.spec?.minAvailable !== 'number' && (after?.status?.disruptionsAllowed ?? 0) > 0,
    violation({ object: budget, after, view }) {
      // The fewest replicas that the controller of a pod, or the Deployment above that, can have asked for.
      const leastScale = (object: ApiObject): number => {
        const owner = controllerOf(object.metadata);
        if (owner === undefined) {
          return 0;
        }
        const versions = view.existing<ReplicaSet>(kindOf(owner), keyBeside(object, owner.name));
        const scaleOf = (each: ReplicaSet) =>
          controllerOf(each.metadata)?.kind === 'Deployment' ? leastScale(each) : (each.spec?.replicas ?? 0);
        return versions.length === 0 ? 0 : Math.min(...versions.map(scaleOf));
      };
      const { expectedPods = 0 } = after?.status ?? {};
      const isEnough = view.some(resources.pods, ({ objects }) =>
        objects.every((pod) => !isCoveredBy(budget, pod) || leastScale(pod) <= expectedPods),
      );
      return unless(isEnough, `the controllers of its pods asked for more than ${expectedPods}`);
    },
  }),
  rule({
    what: 'disruptions that a budget allowed',
    author: 'disruption-controller',
    resource: resources.poddisruptionbudgets,
    applies: ({ after }) => (after?.status?.disruptionsAllowed ?? 0) > 0,
    violation({ after: budget, view }) {
      const { minAvailable } = budget?.spec ?? {};
      const { disruptionsAllowed = 0, desiredHealthy = 0, disruptedPods = {} } = budget?.status ?? {};
      const needed = disruptionsAllowed + (typeof minAvailable === 'number' ? minAvailable : desiredHealthy);
      const isHealthy = (pod: Pod) =>
        isCoveredBy(budget, pod) && isServing(pod) && !Object.hasOwn(disruptedPods, pod.metadata?.name ?? '');
      const hasEnough = view.some(resources.pods, ({ objects }) => objects.filter(isHealthy).length >= needed);
      return unless(hasEnough, `fewer than ${needed} of its pods were healthy`);
    },
  }),
];

export const lifetimeRules: readonly Rule[] = [...collectorRules, ...namespaceRules, ...claimRules, ...budgetRules];
