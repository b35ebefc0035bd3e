import {
  type ApiObject,
  controllerOf,
  getCondition,
  isBeingDeleted,
  isPodActive,
  isPodReady,
  type Pod,
  type Resource,
  resources,
} from '@wherry/api';
import type { ContainerRun } from '../../checks/container-runs.ts';
import { keyBeside, ownedBy } from '../history/objects.ts';
import type { Decision } from '../history/process-follower.ts';
import { kindOf } from '../history/store-history.ts';
import type { Snapshot } from '../history/view.ts';

/** What the store's history does not tell. */
export interface Circumstances {
  readonly nodeGraceMs: number;
  readonly containerRuns: readonly ContainerRun[];
}

export interface WriteContext<T extends ApiObject> extends Decision<T>, Circumstances {
  /** The object before the write, or the new one. */
  readonly object: T;
  /** The acknowledged writes that the same author has sent shortly before, which it must take into account. */
  readonly earlier: readonly Decision[];
  /** All acknowledged writes of the same process. */
  readonly ofProcess: readonly Decision[];
}

/** A condition without which a daemon must not make a write. It is necessary, and seldom sufficient. */
export interface Rule<T extends ApiObject = ApiObject> {
  /** The writes that it judges, in the plural: `pods that a ReplicaSet created`. */
  readonly what: string;
  readonly author: string;
  /** Undefined for all kinds. */
  readonly resource?: Resource<T>;
  applies(decision: Decision<NoInfer<T>>): boolean;
  /** @returns the end of a sentence that begins with "although"; undefined if there was a reason */
  violation(decision: WriteContext<NoInfer<T>>): string | undefined;
}

/** Lets a rule's functions take the type of its resource. */
export const rule = <T extends ApiObject = ApiObject>(typed: Rule<T>): Rule => typed as Rule;

export const creates = ({ before }: Decision): boolean => before === undefined;
export const deletes = ({ method }: Decision): boolean => method === 'DELETE';

export function removesFinalizer(finalizer: string): (decision: Decision) => boolean {
  const has = (object: ApiObject | undefined) => object?.metadata?.finalizers?.includes(finalizer) === true;
  return ({ before, after }) => has(before) && !has(after);
}

/** The versions of an object's controller that the daemon could have seen. */
export function ownersSeen<T extends ApiObject>(
  { view, object }: WriteContext<ApiObject>,
  resource: Resource<T>,
): readonly T[] {
  const owners = [object, ...view.existing(kindOf(object), keyBeside(object, object.metadata?.name))];
  const references = new Map(
    owners.flatMap(({ metadata }) => controllerOf(metadata) ?? []).map((each) => [each.uid, each]),
  );
  return [...references.values()].flatMap(({ name, uid }) =>
    view.existing(resource, keyBeside(object, name)).filter(({ metadata }) => metadata?.uid === uid),
  );
}

/** The active pods of an owner, with the author's own creations and deletions that the snapshot does not have yet. */
export function activePods(
  owner: ApiObject,
  { revision, objects }: Snapshot<Pod>,
  { earlier }: WriteContext<Pod>,
): readonly Pod[] {
  const unseen = earlier.filter((each) => each.kind === 'Pod' && each.revision > revision);
  const created = unseen.filter(creates).flatMap(({ after }) => after ?? []);
  const deleted = unseen.filter(deletes).map(({ before }) => before?.metadata?.uid);
  const pods = ownedBy(owner, [...objects, ...created]);
  return pods.filter((pod) => isPodActive(pod) && !deleted.includes(pod.metadata?.uid));
}

/**
 * Judges a write by each version of its owner, with each state of the pods, that its author could have seen.
 * @returns the objection to the last of those, unless one of them has none
 */
export function objectionTo<T>(
  { view }: Decision,
  owners: readonly T[],
  objection: (owner: T, pods: Snapshot<Pod>) => string | undefined,
): string | undefined {
  let last: string | undefined = 'its owner did not exist';
  for (const snapshot of view.snapshots(resources.pods)) {
    for (const owner of owners) {
      last = objection(owner, snapshot);
      if (last === undefined) {
        return undefined;
      }
    }
  }
  return last;
}

/** Whether the author can have taken a pod for available. */
export const mayBeAvailable = ({ sentMs, process }: Decision, pod: Pod, minReadySeconds = 0): boolean =>
  !isBeingDeleted(pod) && hasBeenReady(pod, process.hadClockFault ? 0 : minReadySeconds, sentMs);

/** Whether the author must have taken a pod for available. */
export const mustBeAvailable = ({ plannedMs, process }: Decision, pod: Pod, minReadySeconds = 0): boolean =>
  !isBeingDeleted(pod) && hasBeenReady(pod, minReadySeconds, process.hadClockFault ? 0 : plannedMs);

function hasBeenReady(pod: Pod, seconds: number, nowMs: number): boolean {
  const sinceMs = Date.parse(getCondition(pod.status?.conditions, 'Ready')?.lastTransitionTime ?? '');
  return isPodReady(pod) && (seconds === 0 || sinceMs + 1000 * seconds <= nowMs);
}

export const unless = (hasReason: boolean, violation: string): string | undefined =>
  hasReason ? undefined : violation;
