// What must be collected, and what must follow the pods: endpoints, budgets, quotas and claims.

import {
  type ApiObject,
  type EndpointConditions,
  getCondition,
  isBeingDeleted,
  isPodReady,
  isPodTerminal,
  isSidecar,
  labelFilterOf,
  labelSelectorMatches,
  labelsMatch,
  objectKey,
  type Pod,
  type PodDisruptionBudget,
  resources,
  type Service,
  scaledValue,
} from '@wherry/api';
import { counted } from '@wherry/formats';
import { isTracked } from '../history/jobs.ts';
import { claimsOf, isServing, refersTo } from '../history/objects.ts';
import { type DueAction, dueAction, type Moment, PROMPTLY_MS, statusDueActions } from './due-action.ts';

/** The garbage collector looks for new resources every 30 s. */
const COLLECTION_MS = 30_000 + PROMPTLY_MS;
/** The namespace controller waits for 5 s, and then for half of the pods' grace period, or backs off for up to 60 s. */
const NAMESPACE_MS = 65_000 + PROMPTLY_MS;

export function* collectionDueActions(moment: Moment): Generator<DueAction> {
  const author = 'generic-garbage-collector';
  const all = moment.all();
  const byUid = new Map(all.map((object) => [object.metadata?.uid, object]));
  const kinds = new Set(
    [
      ...Object.values(resources),
      ...moment.list(resources.customresourcedefinitions).map(({ spec }) => spec.names),
    ].map(({ kind }) => kind),
  );
  const waits = (owner: ApiObject | undefined, finalizer: string) =>
    owner !== undefined && isBeingDeleted(owner) && owner.metadata?.finalizers?.includes(finalizer) === true;
  for (const object of all) {
    const owners = object.metadata?.ownerReferences ?? [];
    // The collector keeps what has an owner of a kind that it does not know.
    const gone = owners.filter(
      ({ uid, kind }) => kinds.has(kind) && (!byUid.has(uid) || waits(byUid.get(uid), 'foregroundDeletion')),
    );
    if (gone.length > 0 && !isBeingDeleted(object) && owners.every(({ kind }) => kinds.has(kind))) {
      yield dueAction(author, object, `has lost its owner ${gone[0]?.name}`, COLLECTION_MS);
    }
    if (waits(object, 'orphan')) {
      yield dueAction(author, object, 'waits for its dependents to be orphaned', COLLECTION_MS);
    }
    if (waits(object, 'foregroundDeletion') && !all.some((other) => refersTo(other, object)?.blockOwnerDeletion)) {
      yield dueAction(author, object, 'waits for dependents, and has none', COLLECTION_MS);
    }
  }
  for (const namespace of moment.list(resources.namespaces).filter(isBeingDeleted)) {
    const contents = all.filter(({ metadata }) => metadata?.namespace === namespace.metadata?.name);
    // The pods of a namespace are deleted first, and all other objects wait for them.
    const pods = contents.filter(({ kind }) => kind === 'Pod');
    const left = (pods.length > 0 ? pods : contents).find((object) => !isBeingDeleted(object));
    if (left !== undefined) {
      yield dueAction('namespace-controller', namespace, `still has ${left.kind} ${left.metadata?.name}`, NAMESPACE_MS);
    }
    if (contents.length === 0) {
      yield dueAction('namespace-controller', namespace, 'is empty, and still there', NAMESPACE_MS);
    }
  }
}

export function* followerDueActions(moment: Moment): Generator<DueAction> {
  const podsBeside = ({ metadata }: ApiObject) =>
    moment.list(resources.pods).filter((pod) => pod.metadata?.namespace === metadata?.namespace);
  const isLive = (object: ApiObject) =>
    !isBeingDeleted(object) &&
    moment.get(resources.namespaces, object.metadata?.namespace ?? '')?.status?.phase === 'Active';
  for (const service of moment.list(resources.services).filter(isLive)) {
    yield* endpointDueActions(service, podsBeside(service), moment);
  }
  for (const budget of moment.list(resources.poddisruptionbudgets).filter(isLive)) {
    yield* budgetDueActions(budget, podsBeside(budget));
  }
  for (const pod of moment.list(resources.pods).filter(isTracked)) {
    if (!moment.list(resources.jobs).some((job) => refersTo(pod, job))) {
      yield dueAction('job-controller', pod, 'has the finalizer of a Job that is gone');
    }
  }
  for (const quota of moment.list(resources.resourcequotas).filter(isLive)) {
    if (quota.spec?.hard?.['pods'] === undefined || (quota.spec.scopes ?? quota.spec.scopeSelector) !== undefined) {
      continue;
    }
    const pods = podsBeside(quota).filter((pod) => !isPodTerminal(pod));
    const used = Number(quota.status?.used?.['pods']);
    // A creation that was admitted and then failed stays counted until the controller's resync, five minutes later.
    if (!pods.some(isBeingDeleted) && !(used >= pods.length)) {
      yield dueAction(
        'resourcequota-controller',
        quota,
        `counts ${used} of ${counted(pods.length, 'pod')}`,
        300_000 + PROMPTLY_MS,
      );
    }
  }
  for (const claim of moment.list(resources.persistentvolumeclaims).filter(isBeingDeleted)) {
    const isUsed = podsBeside(claim).some((pod) => pod.spec?.nodeName && claimsOf(pod).includes(objectKey(claim)));
    if (!isUsed && claim.metadata?.finalizers?.includes('kubernetes.io/pvc-protection')) {
      yield dueAction('pvc-protection-controller', claim, 'is deleted and unused, and still protected');
    }
  }
}

function* budgetDueActions(budget: PodDisruptionBudget, neighbours: readonly Pod[]): Generator<DueAction> {
  const { selector, minAvailable, maxUnavailable } = budget.spec ?? {};
  const { disruptedPods = {}, expectedPods = 0, conditions } = budget.status ?? {};
  // An eviction that the API server admitted and did not carry out counts for two minutes.
  if (Object.keys(disruptedPods).length > 0) {
    return;
  }
  const needsScale = typeof minAvailable !== 'number';
  if (needsScale && getCondition(conditions, 'DisruptionAllowed')?.reason === 'SyncFailed') {
    return;
  }

  const pods = neighbours.filter(({ metadata }) => labelSelectorMatches(selector, metadata?.labels));
  const currentHealthy = pods.filter(isServing).length;
  const bound = scaledValue(maxUnavailable ?? minAvailable ?? 0, expectedPods, 'up') ?? 0;
  const desiredHealthy = maxUnavailable === undefined ? bound : Math.max(0, expectedPods - bound);
  const disruptionsAllowed = needsScale && expectedPods === 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy);
  yield* statusDueActions('disruption-controller', budget, { currentHealthy, desiredHealthy, disruptionsAllowed });
}

function describeEndpoint(
  address: string | undefined,
  ports: readonly (number | undefined)[],
  conditions: EndpointConditions = {},
): string {
  const states = (['ready', 'serving', 'terminating'] as const).filter((state) => conditions[state]);
  return `${address}:${ports.toSorted().join('+')} (${states.join(' ') || 'not ready'})`;
}

function targetPorts({ spec }: Service, pod: Pod): readonly number[] {
  const containers = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? []).filter(isSidecar)];
  const declared = containers.flatMap(({ ports = [] }) => ports);
  return (spec?.ports ?? []).flatMap(({ port, targetPort = port, protocol }) => {
    if (typeof targetPort === 'number') {
      return targetPort;
    }
    return declared.find((each) => each.name === targetPort && each.protocol === protocol)?.containerPort ?? [];
  });
}

function* endpointDueActions(service: Service, neighbours: readonly Pod[], moment: Moment): Generator<DueAction> {
  const { selector = {}, publishNotReadyAddresses, type, ipFamilies = [] } = service.spec ?? {};
  if (Object.keys(selector).length === 0 || type === 'ExternalName' || ipFamilies.length > 1) {
    return;
  }
  const pods = neighbours.filter(
    (pod) => labelsMatch(labelFilterOf(selector), pod.metadata?.labels) && pod.status?.podIP && !isPodTerminal(pod),
  );
  // The controller leaves out the pods of a node that is gone, but only when it next looks at the Service.
  if (pods.some(({ spec }) => moment.get(resources.nodes, spec?.nodeName ?? '') === undefined)) {
    return;
  }
  const wanted = pods.map((pod) =>
    describeEndpoint(pod.status?.podIP, targetPorts(service, pod), {
      ready: publishNotReadyAddresses === true || isServing(pod),
      serving: isPodReady(pod),
      terminating: isBeingDeleted(pod),
    }),
  );
  const slices = moment.list(resources.endpointslices).filter((slice) => refersTo(slice, service) !== undefined);
  const listed = slices.flatMap(({ endpoints, ports }) => {
    const numbers = (ports ?? []).map(({ port }) => port);
    return (endpoints ?? []).map(({ addresses, conditions }) => describeEndpoint(addresses[0], numbers, conditions));
  });
  const text = (addresses: readonly string[]) => [...new Set(addresses)].sort().join(', ') || 'none';
  if (text(listed) !== text(wanted)) {
    yield dueAction('endpointslice-controller', service, `has the endpoints ${text(listed)}, not ${text(wanted)}`);
  }
}
