import type { TimelineEvent } from '../record/event.ts';

/** What a run found out; its report is made of this and nothing else. */
export interface RunResult {
  readonly experiment: string;
  readonly title: string;
  readonly learn: string;
  readonly profile: 'upstream' | 'fast';
  /** Repeats the choices of this run: how long it waited where that is left open. */
  readonly seed: number;
  /** How to run it again. */
  readonly command: string;
  /** Versions of Node.js, and of the API server. */
  readonly node: string;
  readonly server: string;
  /** Milliseconds since the Unix epoch, as all times here. */
  readonly startedMs: number;
  readonly endedMs: number;
  readonly steps: readonly StepResult[];
  readonly expectations: readonly ExpectationResult[];
  readonly invariants: readonly InvariantResult[];
  readonly writes: Outcomes;
  /** Requests to an application, where the experiment sends some. */
  readonly traffic?: Outcomes;
  /** Who was broken, and from when to when. */
  readonly outages: readonly Outage[];
  /** Who led, and what pods were. */
  readonly spans: readonly Span[];
  /** Every daemon of the cluster. */
  readonly lanes: readonly string[];
  readonly events: readonly TimelineEvent[];
  /** Whether all that was expected, and all that must always be so, was so. */
  readonly held: boolean;
}

interface Outcomes {
  readonly acknowledgedMs: readonly number[];
  readonly failedMs: readonly number[];
}

export interface StepResult {
  readonly what: string;
  readonly note?: string;
  readonly startedMs: number;
  readonly endedMs: number;
  /** Why it did not come to be. */
  readonly problem?: string;
}

export interface Outage {
  readonly what: string;
  /** Names of daemons. */
  readonly members: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
}

/** Something on a lane of the timeline that lasted. */
export interface Span {
  readonly lane: string;
  readonly what: string;
  readonly good: boolean;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface ExpectationResult {
  readonly what: string;
  /** Absent where one of its moments never came. */
  readonly observedMs?: number;
  /** For people, in the profile of the run: `at most 2 s`. */
  readonly wanted: string;
  readonly upstream: string;
  readonly source: string;
  readonly held: boolean;
}

export interface InvariantResult {
  readonly what: string;
  readonly problems: readonly string[];
  /** Why this run could not look at it. */
  readonly unchecked?: string;
}
