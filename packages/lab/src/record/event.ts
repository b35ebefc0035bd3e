import type { Wait } from '@wherry/daemon';
import type { Refusal } from './refusal.ts';

export type EventKind =
  | 'step'
  | 'fault'
  /** A change of leader or term. */
  | 'leader'
  /** A daemon made a plan and carried it out. */
  | 'plan'
  /** A client changed an object. */
  | 'request'
  /** A daemon listed a resource, or lost or resumed its watch. */
  | 'watch'
  /** A process started or stopped. */
  | 'life'
  | 'problem'
  | 'other';

/** What a daemon has just become. Only an API server is `ready`, and `restarting` follows a back-off. */
export type DaemonChange = 'serving' | 'ready' | 'leader' | 'stopping' | 'restarting' | 'out-of-memory';

/** An event on the timeline. Each daemon has its own lane. */
export interface TimelineEvent {
  readonly atMs: number;
  /** The monotonic clock of the daemon's machine, which orders events within a millisecond. */
  readonly monotonicUs?: number;
  /** A daemon's name, or `lab`. */
  readonly lane: string;
  readonly kind: EventKind;
  readonly text: string;
  /** Additional lines. */
  readonly details?: readonly string[];
  /** Set when the daemon logged it as an error rather than a warning. */
  readonly isError?: true;
  readonly becomes?: DaemonChange;
  /** Whose plan it is, and about what. */
  readonly controller?: string;
  readonly key?: string;
  readonly request?: AuditedRequest;
  /** Revisions of the objects that the plan read, and of those it wrote. */
  readonly read?: readonly string[];
  readonly wrote?: readonly string[];
  /** The objects written, as `resource/namespace/name`. */
  readonly objects?: readonly string[];
  /** Revisions of the watch events that triggered the controller, in order. */
  readonly wokenBy?: readonly string[];
  /** Writes whose responses carry no revision: `delete pods/default/a`, `bind pods/default/a`. */
  readonly acts?: readonly string[];
  /** Set on the record of a wait. */
  readonly wait?: Wait;
  /** Index of the event that caused this one. */
  readonly cause?: number;
}

export interface AuditedRequest {
  readonly user: string;
  /** The first word of its User-Agent, such as `kubectl`. */
  readonly program?: string;
  readonly verb: string;
  /** `resource/namespace/name/subresource`, or as much of that as the request has. */
  readonly path: string;
  /** The event has the time of its answer. */
  readonly receivedMs: number;
  readonly isRefused?: true;
  /** The status code of a refusal. */
  readonly code?: number;
  /** Set if the response names who has refused the request. */
  readonly refusal?: Refusal;
  /** The answer to the creation of a pod that something else has refused. */
  readonly message?: string;
  /** The PodDisruptionBudget that has refused an eviction, as `resource/namespace/name`. */
  readonly budget?: string;
}

/** Whether the event is a request of a person or of a step, and not of a daemon or a ServiceAccount. */
export const isOfUser = ({ request }: TimelineEvent): boolean => request?.user.startsWith('system:') === false;

/** False for minor log records, and for daemons' own requests, which their plans describe better. */
export const isNotable = (event: TimelineEvent): boolean =>
  event.kind === 'request' ? isOfUser(event) : event.kind !== 'other';

/** The controller and its key, or the user and the program. */
export function actorOf({ controller, key, request, lane }: TimelineEvent): string {
  if (request !== undefined) {
    return `${request.user} (${request.program})`;
  }
  return controller === undefined ? lane : `${controller} ${key}`;
}

export const inOrderOfTime = (events: readonly TimelineEvent[]): readonly TimelineEvent[] =>
  events.toSorted((a, b) => a.atMs - b.atMs || (a.monotonicUs ?? 0) - (b.monotonicUs ?? 0));
