import { messageOf } from '@wherry/formats';
import { joinArguments } from '../experiments/arguments.ts';
import { defaultClusterSize, type Experiment } from '../experiments/experiment.ts';
import { redactCommand } from '../experiments/redact.ts';
import { knownWordsOf } from '../record/known-words.ts';
import type { RunResult, StepResult } from './result.ts';
import type { OutsideScript } from './run-experiment.ts';

export interface OpenRunParts {
  /** Plays an experiment with this script in the place of its steps. */
  play(experiment: Experiment, script: OutsideScript): Promise<RunResult>;
  nowMs(): number;
}

const experiment: Experiment = {
  name: 'start-cluster',
  title: 'A test with startCluster',
  description: '',
  cluster: defaultClusterSize,
  steps: [],
  expect: [],
};

/** A run whose steps are the commands of a test, which are not known before they are given. */
export class OpenRun {
  /** Resolves when the load runs and the record has begun. */
  readonly started: Promise<unknown>;
  readonly #parts: OpenRunParts;
  readonly #result: Promise<RunResult>;
  readonly #ended = Promise.withResolvers<void>();
  #onStep: (step: StepResult) => void = () => undefined;

  constructor(parts: OpenRunParts) {
    this.#parts = parts;
    const begun = Promise.withResolvers<void>();
    this.#result = parts.play(experiment, {
      run: (onStep) => {
        this.#onStep = onStep;
        begun.resolve();
        return this.#ended.promise;
      },
    });
    this.started = Promise.race([begun.promise, this.#result]);
  }

  /** Records a command. One that fails is the test's matter, and not the run's. */
  async record<T>(words: readonly string[], command: () => Promise<T>): Promise<T> {
    const what = `wherry ${redactCommand(joinArguments(words))}`;
    const startedMs = this.#parts.nowMs();
    try {
      const value = await command();
      this.#onStep({ what, startedMs, endedMs: this.#parts.nowMs() });
      return value;
    } catch (error) {
      this.#onStep({ what, startedMs, endedMs: this.#parts.nowMs(), ignoredProblem: knownWordsOf(messageOf(error)) });
      throw error;
    }
  }

  /** Waits until the cluster takes writes, and checks the invariants. */
  end(): Promise<RunResult> {
    this.#ended.resolve();
    return this.#result;
  }
}
