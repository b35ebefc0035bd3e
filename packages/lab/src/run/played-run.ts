import type { RequestOutcome } from '../clients/tally.ts';
import type { Step } from '../experiments/experiment.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import type { RunResult, StepResult } from './result.ts';

/** All that a run has recorded. Its causes are worked out from this, after the run. */
export interface PlayedRun {
  /** Without the causes of events, the parts of times, and the timers. */
  readonly result: RunResult;
  /** In the order in which they ended, and without the steps of an outside script. */
  readonly steps: readonly PlayedStep[];
  /** For each expectation, if it has measured a time or a gap between writes. */
  readonly periods: readonly (MeasuredPeriod | undefined)[];
  /** In the order of time; none for a resource that was not observed. */
  changesOf(resource: string): readonly ObjectChange[];
  /** Those of the clients of `clients` steps. */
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
