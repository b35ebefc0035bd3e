export type EventKind =
  | 'step'
  | 'fault'
  /** Who leads, of what term. */
  | 'leader'
  /** A daemon decided something and did it. */
  | 'plan'
  /** Somebody from outside changed something. */
  | 'request'
  /** A daemon listed a resource, or lost or resumed its watch. */
  | 'watch'
  /** A process begins or ends. */
  | 'life'
  | 'problem'
  | 'other';

/** One thing that happened, on the lane of who tells it. */
export interface TimelineEvent {
  readonly atMs: number;
  /** By the monotonic clock of its daemon's machine: orders the events of one millisecond. */
  readonly monotonicUs?: number;
  /** A daemon's name, or `lab`. */
  readonly lane: string;
  readonly kind: EventKind;
  readonly text: string;
  /** Lines that say more. */
  readonly details?: readonly string[];
  /** Revisions of objects that the decision rests on, and of those that it wrote. */
  readonly read?: readonly string[];
  readonly wrote?: readonly string[];
  /** Whose they are: `resource/namespace/name`. */
  readonly objects?: readonly string[];
  /** Revisions whose watch events made a controller look, in their order. */
  readonly wokenBy?: readonly string[];
  /** Writes whose answers name no revision: `delete pods/default/a`, `bind pods/default/a`. */
  readonly acts?: readonly string[];
  /** Index of the event that led to this one, by revisions and never by time. */
  readonly cause?: number;
}
