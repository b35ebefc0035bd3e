import type { RequestOutcome } from '../clients/tally.ts';
import type { Step } from '../experiments/experiment.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import type { RunResult, StepResult } from './result.ts';

/** All that a run has recorded. Its causes are worked out from this, after the run. */
export interface PlayedRun {
  /** The result still lacks the causes of events, the parts of times, and the timers. */
  readonly result: RunResult;
  /** The steps, in the order in which they ended. The steps of an outside script are left out. */
  readonly steps: readonly PlayedStep[];
  /** Holds the period of each expectation that has measured a time or a gap between writes. */
  readonly periods: readonly (MeasuredPeriod | undefined)[];
  /** Returns the changes in chronological order, or none for a resource that was not observed. */
  changesOf(resource: string): readonly ObjectChange[];
  /** The waits of the clients of `clients` steps. */
  readonly clientWaits: readonly RecordedWait[];
  /** The requests of each `clients` step, by its name. */
  readonly clientOutcomes: ReadonlyMap<string, readonly RequestOutcome[]>;
  readonly isOfficial: boolean;
}

export interface PlayedStep {
  readonly step: Step;
  readonly result: StepResult;
}

export interface MeasuredPeriod {
  readonly fromMs: number;
  readonly toMs: number;
  /** The name of the step at whose moment it ends. A gap ends with a write of the lab. */
  readonly step?: string;
}
