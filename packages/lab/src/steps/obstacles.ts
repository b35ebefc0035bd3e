// Who is not ready and why, in the words of the scheduler, the kubelet or a refusal.
import {
  type ApiObject,
  controllerOf,
  type Event,
  getCondition,
  isConditionTrue,
  isPodReady,
  isPodTerminal,
  labelSelectorMatches,
  type Pod,
  type Resource,
  resources,
  type Stored,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { knownWordsOf } from '../record/known-words.ts';
import { labelOf, workloadOf } from './workload-of.ts';

export interface Obstacle {
  /** Such as `Deployment default/web`. */
  readonly workload: string;
  readonly why: string;
}

/** Whether the reason is about a budget that keeps a pod on a node that is being drained. */
export const isBlockedEviction = (why: string): boolean => why.includes(NOT_EVICTED);

const NOT_EVICTED = 'cannot be evicted from';
const OBSTACLES_MAX = 100;
const SHOWN_MAX = 5;
const MESSAGE_CHARACTERS_MAX = 400;

/** The message of any other reason can quote a probe, a hook, or a command with its variables expanded. */
const QUOTES_NO_CONTAINER =
  /BackOff$|Image|^(CreateContainerConfigError|NetworkNotReady|Failed(Mount|AttachVolume|MapVolume|CreatePodSandBox))$/;

/** Gets each message that the record must not have. */
type OnUnrecorded = (message: string) => void;

type Objects = Awaited<ReturnType<typeof listObjects>>;

async function listObjects(client: ApiClient, signal: AbortSignal) {
  const list = async <T extends ApiObject>(resource: Resource<T>, fieldSelector = ''): Promise<readonly Stored<T>[]> =>
    (await client.list(resource, { fieldSelector, signal })).items;
  const warnings = await list(resources.events, 'type=Warning');
  return {
    pods: await list(resources.pods),
    nodes: new Map((await list(resources.nodes)).map((node) => [node.metadata.name, node])),
    budgets: await list(resources.poddisruptionbudgets),
    replicaSets: await list(resources.replicasets),
    statefulSets: await list(resources.statefulsets),
    daemonSets: await list(resources.daemonsets),
    // The simulation's note on an image explains no wait.
    warnings: Map.groupBy(
      warnings.filter(({ reason }) => reason !== 'NotSimulated'),
      ({ involvedObject }) => involvedObject.uid,
    ),
  };
}

/** @param isConcerned says which pods and sets are of interest */
export async function findObstacles(
  client: ApiClient,
  isConcerned: (object: ApiObject) => boolean,
  signal: AbortSignal,
  onUnrecorded: OnUnrecorded = () => undefined,
): Promise<readonly Obstacle[]> {
  const objects = await listObjects(client, signal);
  const pods = objects.pods.filter((pod) => isConcerned(pod) && !isPodTerminal(pod));
  const found = pods.flatMap((pod) => {
    const states = [blockedEviction(pod, objects), podState(pod, objects, onUnrecorded)].filter(
      (state) => state !== undefined,
    );
    return states.map((state) => ({ workload: workloadOf('Pod', pod), name: pod.metadata.name, state }));
  });
  const alike = Map.groupBy(found, ({ workload, state }) => `${workload} ${state}`).values();
  const ofPods = [...alike].flatMap(([first, ...others]) => {
    const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
    return first === undefined ? [] : { workload: first.workload, why: `pod ${first.name}${more} ${first.state}` };
  });
  return [...refusedCreations(objects, isConcerned), ...ofPods].slice(0, OBSTACLES_MAX);
}

export function describeObstacles(obstacles: readonly Obstacle[]): string {
  const shown = obstacles.slice(0, SHOWN_MAX).map(({ workload, why }) => `${workload}: ${why}`);
  const more = obstacles.length - shown.length;
  return [...shown, ...(more === 0 ? [] : [`and ${more} more`])].join('\n');
}

/** Returns the scheduler's message, without what it adds to each message about preemption and claims. */
export function unschedulableReason({ spec, status }: Pod): string | undefined {
  // A scheduler whose Binding came second sets the condition on a pod that has a node.
  if (spec?.nodeName !== undefined) {
    return undefined;
  }
  const condition = getCondition(status?.conditions, 'PodScheduled');
  const message = condition?.status === 'False' ? (condition.message ?? condition.reason) : undefined;
  return message?.replace(/\.? preemption: .*|\. not found$/s, '');
}

/** @returns the rest of a sentence about the pod; undefined if it is ready */
function podState(pod: Pod, objects: Objects, onUnrecorded: OnUnrecorded): string | undefined {
  const { metadata, spec, status } = pod;
  const node = objects.nodes.get(spec?.nodeName ?? '');
  const isTerminating = metadata?.deletionTimestamp !== undefined;
  if (node !== undefined && !isConditionTrue(node.status?.conditions, 'Ready')) {
    const isKept = isTerminating && controllerOf(metadata)?.kind === 'StatefulSet';
    const consequence = isKept ? ', and a StatefulSet does not replace a pod that still exists' : '';
    // The pods of a DaemonSet belong on such a node.
    return controllerOf(metadata)?.kind === 'DaemonSet'
      ? undefined
      : `is ${isTerminating ? 'Terminating ' : ''}on ${spec?.nodeName}, which is NotReady${consequence}`;
  }
  if (isTerminating) {
    const { finalizers = [], deletionGracePeriodSeconds: seconds } = metadata;
    const cause = finalizers.length > 0 ? `the finalizer ${finalizers[0]}` : `a grace period of ${seconds}s`;
    return `is Terminating, with ${cause}`;
  }
  if (isPodReady(pod)) {
    return undefined;
  }
  const recorded = ({ reason = '', message = '' }): string => {
    if (QUOTES_NO_CONTAINER.test(reason)) {
      return message;
    }
    onUnrecorded(`pod ${metadata?.name}: ${shortened(message)}`);
    return knownWordsOf(message);
  };
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const waiting = containers.find(({ state }) => state?.waiting?.message)?.state?.waiting;
  if (waiting !== undefined) {
    return `is in ${waiting.reason}: ${shortened(recorded(waiting))}`;
  }
  const gate = spec?.readinessGates?.find(({ conditionType }) => !isConditionTrue(status?.conditions, conditionType));
  const unmet = ['Initialized', 'ContainersReady'].map((type) => getCondition(status?.conditions, type)?.message);
  const unbound = `the scheduler ${spec?.schedulerName} has not bound it`;
  const event = lastWarning(pod, objects, 'FailedScheduling');
  const warning = spec?.nodeName === undefined ? unbound : event && recorded(event);
  const reason =
    unschedulableReason(pod) ??
    warning ??
    unmet.find(Boolean) ??
    (gate && `it waits for the readiness gate ${gate.conditionType}`);
  return `is ${status?.phase === 'Running' ? 'not ready' : 'Pending'}${reason ? `: ${shortened(reason)}` : ''}`;
}

/** Says what blocks the pod's eviction, in the words of the cause that the API server gives when it refuses one. */
function blockedEviction(pod: Pod, { nodes, budgets }: Objects): string | undefined {
  const { metadata = {}, spec } = pod;
  const isDrained = nodes.get(spec?.nodeName ?? '')?.spec?.unschedulable === true;
  if (!isDrained || metadata.deletionTimestamp !== undefined || controllerOf(metadata)?.kind === 'DaemonSet') {
    return undefined;
  }
  const own = budgets.filter(
    (each) =>
      each.metadata.namespace === metadata.namespace && labelSelectorMatches(each.spec?.selector, metadata.labels),
  );
  const names = own.map((each) => each.metadata.name).join(', ');
  const subject = `${NOT_EVICTED} ${spec?.nodeName}`;
  if (own.length > 1) {
    return `${subject}: it has more than one PodDisruptionBudget (${names})`;
  }
  const { disruptionsAllowed, desiredHealthy, currentHealthy } = own[0]?.status ?? {};
  return disruptionsAllowed === 0
    ? `${subject}: the disruption budget ${names} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`
    : undefined;
}

function refusedCreations(objects: Objects, isConcerned: (object: ApiObject) => boolean): readonly Obstacle[] {
  const { replicaSets, statefulSets, daemonSets } = objects;
  const refusal = (set: ApiObject) =>
    objects.warnings.get(set.metadata?.uid)?.findLast(({ reason }) => reason === 'FailedCreate')?.message;
  const refused = [
    ...replicaSets.filter(isConcerned).map((set) => ({
      workload: workloadOf('ReplicaSet', set),
      message: getCondition(set.status?.conditions, 'ReplicaFailure')?.message,
    })),
    ...statefulSets
      .filter((set) => isConcerned(set) && (set.status?.replicas ?? 0) < (set.spec?.replicas ?? 1))
      .map((set) => ({ workload: labelOf('StatefulSet', set), message: refusal(set) })),
    ...daemonSets
      .filter((set) => isConcerned(set) && set.status?.currentNumberScheduled !== set.status?.desiredNumberScheduled)
      .map((set) => ({ workload: labelOf('DaemonSet', set), message: refusal(set) })),
  ];
  return refused.flatMap(({ workload, message }) =>
    message === undefined ? [] : { workload, why: `its pods cannot be created: ${shortened(message)}` },
  );
}

/** @param except the reason of a warning that no longer holds */
function lastWarning({ metadata }: Pod, { warnings }: Objects, except: string): Event | undefined {
  const own = warnings.get(metadata?.uid)?.filter(({ reason }) => reason !== except);
  return own?.sort((a, b) => (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? '')).at(-1);
}

const shortened = (message = ''): string => message.replace(/\s+/g, ' ').slice(0, MESSAGE_CHARACTERS_MAX);
