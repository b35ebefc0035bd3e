import { messageOf } from '@wherry/formats';
import type { Member } from '../cluster/lab-cluster.ts';
import { defaultClusterSize, type Experiment } from '../experiments/experiment.ts';
import type { FaultRequest } from '../faults/request.ts';
import { faultOutage } from './outages.ts';
import type { DoneStep } from './perform-fault.ts';
import type { Outage, RunResult, StepResult } from './result.ts';
import type { OutsideScript } from './run-experiment.ts';

export interface OpenRunSite {
  /** Plays an experiment with this script in the place of its steps. */
  play(experiment: Experiment, script: OutsideScript): Promise<RunResult>;
  nowMs(): number;
  members(): Promise<readonly Member[]>;
  /** Those in effect, by ID. */
  faults(): ReadonlyMap<string, { readonly request: FaultRequest; readonly steps: readonly DoneStep[] }>;
}

const experiment: Experiment = {
  name: 'start-cluster',
  title: 'A test with startCluster',
  learn: '',
  cluster: defaultClusterSize,
  steps: [],
  expect: [],
};

/** A run whose steps are the commands of a test, which are not known before they are given. */
export class OpenRun {
  /** Resolves when the load runs and the record has begun. */
  readonly started: Promise<unknown>;
  readonly #site: OpenRunSite;
  readonly #result: Promise<RunResult>;
  readonly #ended = Promise.withResolvers<void>();
  /** By fault ID. */
  readonly #outages = new Map<string, Outage>();
  #onStep: (step: StepResult) => void = () => undefined;

  constructor(site: OpenRunSite) {
    this.#site = site;
    const begun = Promise.withResolvers<void>();
    this.#result = site.play(experiment, {
      outages: () => [...this.#outages.values()],
      run: (onStep) => {
        this.#onStep = onStep;
        begun.resolve();
        return this.#ended.promise;
      },
    });
    this.started = Promise.race([begun.promise, this.#result]);
  }

  /** Records a command, and the faults that it begins or ends. One that fails is the test's matter, and not the run's. */
  async record<T>(what: string, command: () => Promise<T>): Promise<T> {
    const startedMs = this.#site.nowMs();
    const members = await this.#site.members();
    try {
      const value = await command();
      this.#onStep({ what, startedMs, endedMs: this.#site.nowMs() });
      return value;
    } catch (error) {
      this.#onStep({ what, startedMs, endedMs: this.#site.nowMs(), ignoredProblem: messageOf(error) });
      throw error;
    } finally {
      this.#noteFaults(members, startedMs);
    }
  }

  /** Waits until the cluster takes writes, and checks the invariants. */
  end(): Promise<RunResult> {
    this.#ended.resolve();
    return this.#result;
  }

  #noteFaults(members: readonly Member[], startedMs: number): void {
    const active = this.#site.faults();
    for (const [id, outage] of this.#outages) {
      if (!active.has(id)) this.#outages.set(id, { ...outage, toMs: Math.min(outage.toMs, this.#site.nowMs()) });
    }
    for (const [id, { request, steps }] of active) {
      const planned = steps.map(({ step }) => step);
      if (!this.#outages.has(id)) this.#outages.set(id, faultOutage(request, planned, members, startedMs));
    }
  }
}
