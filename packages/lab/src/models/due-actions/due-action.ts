import { type ApiObject, objectKey, type Pod, resources } from '@wherry/api';
import type { ContainerRun } from '../../checks/container-runs.ts';
import { ownedBy } from '../history/objects.ts';
import type { State } from '../history/store-history.ts';

/** Something that a daemon has yet to do. */
export interface DueAction {
  /** A sentence that says what is amiss. It stays the same for as long as that lasts. */
  readonly text: string;
  /** The author is named as in a `Decision`. A daemon whose requests have failed gets the time of its back-off too. */
  readonly author: string;
  readonly withinMs: number;
}

/** The cluster at one moment. */
export interface Moment extends State {
  readonly nowMs: number;
  readonly nodeGraceMs: number;
  /** Whether a controller-manager that runs has had a wrong clock. */
  readonly hadClockFault: boolean;
  /** The containers that run. */
  readonly running: readonly ContainerRun[];
  /** How long ago a Lease was last written; infinite if there is none. */
  leaseAgeMs(key: string): number;
  /** Whether a node has a kubelet that runs without a fault, and whose caches are current. */
  isHealthy(node: string | undefined): boolean;
}

/**
 * Upstream's controllers act as soon as their caches tell them. This allows for their request limits, for the kubelet's
 * period of ten seconds, and for one retry.
 */
export const PROMPTLY_MS = 30_000;

export function dueAction(author: string, object: ApiObject, what: string, withinMs = PROMPTLY_MS): DueAction {
  return { author, text: `${object.kind} ${objectKey(object)} ${what}`, withinMs };
}

/** A quota may refuse pods for good. */
export const mayCreatePods = ({ metadata }: ApiObject, moment: Moment): boolean =>
  !moment.list(resources.resourcequotas).some((quota) => quota.metadata?.namespace === metadata?.namespace);

export const podsOf = (owner: ApiObject, moment: Moment): readonly Pod[] => ownedBy(owner, moment.list(resources.pods));

/** A due action for each field of a status that has another number. */
export function statusDueActions(
  author: string,
  object: ApiObject & { readonly status?: object },
  wanted: Readonly<Record<string, number | undefined>>,
): readonly DueAction[] {
  const shown = (object.status ?? {}) as Readonly<Record<string, unknown>>;
  const wrong = Object.entries(wanted).filter(([field, value]) => (shown[field] ?? 0) !== (value ?? 0));
  return wrong.map(([field, value]) =>
    dueAction(author, object, `has status.${field} ${shown[field] ?? 0}, not ${value ?? 0}`),
  );
}
