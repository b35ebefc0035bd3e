import { type ClientsView, clientsViews, type StepClients } from '@wherry/console';
import { messageOf } from '@wherry/formats';
import type { Experiment, LiveStep, RunResult } from '@wherry/lab';
import type { SimulatedCluster } from '@wherry/simulation';
import type { CourseFiles } from '../course/course.ts';
import type { ExperimentStatus } from '../protocol/status.ts';
import type * as Lab from './lab.ts';
import { CATCH_UP_MS, RESULT_STEP } from './lesson-result.ts';
import { sentenceAfter, sentenceBefore } from './narration.ts';

type Outcome = NonNullable<ExperimentStatus['outcome']>;
type Step = Experiment['steps'][number];

/** The record of a run that is held grows, and the limits of its set-up end after half an hour. */
export const HELD_MS_MAX = 20 * 60_000;
/** A caption that is followed this soon stays beside the next, since nobody could have read it. */
const UNREAD_MS = 400;
const CAPTIONS_MAX = 2;

/** One run of an experiment. It can be held after its set-up, so that a lesson's scene stands before its question. */
export class ExperimentRun {
  status: ExperimentStatus;
  result: RunResult | undefined;
  /** Whether it waits for `release`. */
  isHeld = false;
  /** Resolves when it is held, or has ended. */
  readonly setUp: Promise<unknown>;
  readonly ended: Promise<Outcome>;
  readonly #cluster: SimulatedCluster;
  readonly #checkDaemons: () => Promise<void>;
  readonly #onNews: () => void;
  readonly #clients = new Map<string, StepClients>();
  readonly #stop = new AbortController();
  readonly #held = Promise.withResolvers<void>();
  readonly #released = Promise.withResolvers<void>();
  readonly #holdsAfter: number;
  #stepsBegun = 0;
  #firstToldMs: number | undefined;
  #latest: { readonly captions: readonly string[]; readonly atMs: number } = { captions: [], atMs: 0 };
  #onLine: (line: string) => void = () => undefined;

  /**
   * @param options.files what its steps can read
   * @param options.holdsAfter a number of steps
   * @param options.checkDaemons brings the daemons' health on the map up to date
   * @param options.onNews called when the status has a new caption, or an outcome
   */
  constructor(
    lab: typeof Lab,
    cluster: SimulatedCluster,
    experiment: Experiment,
    options: {
      readonly seed: number;
      readonly files: CourseFiles;
      readonly holdsAfter: number;
      readonly checkDaemons: () => Promise<void>;
      readonly onNews: () => void;
    },
  ) {
    this.#cluster = cluster;
    this.#checkDaemons = options.checkDaemons;
    this.#onNews = options.onNews;
    this.#holdsAfter = options.holdsAfter;
    this.status = { name: experiment.name, told: [] };
    this.ended = this.#play(lab, experiment, options.seed, options.files);
    this.setUp = Promise.race([this.#held.promise, this.ended]);
  }

  get clients(): readonly ClientsView[] {
    return clientsViews(this.#clients);
  }

  /** How much of its set-up is done, from 0 to 1. */
  get setUpShare(): number {
    return Math.min(1, this.#stepsBegun / (this.#holdsAfter + 1));
  }

  /** Lets it go on, and reports its further steps. */
  release(onLine: (line: string) => void, signal: AbortSignal): void {
    this.#onLine = onLine;
    if (signal.aborted) {
      this.#stop.abort();
    }
    signal.addEventListener('abort', () => this.#stop.abort(), { once: true });
    this.isHeld = false;
    this.#released.resolve();
  }

  async #play(lab: typeof Lab, experiment: Experiment, seed: number, files: CourseFiles): Promise<Outcome> {
    const { signal } = this.#stop;
    let outcome: Outcome;
    try {
      this.result = await lab.playOn(this.#cluster, experiment, {
        seed,
        signal,
        files: { texts: files },
        profile: 'upstream',
        command: `lab run ${experiment.name}`,
        node: '',
        beforeStep: (step) => this.#beforeStep(step),
        onStep: (step) => this.#afterStep(step),
        onClients: (name, clients) => this.#clients.set(name, clients),
      });
      outcome = lab.outcomeOf(this.result);
    } catch (error) {
      const verdict = signal.aborted ? 'stopped' : `could not run: ${messageOf(error)}`;
      outcome = { verdict, episodes: [], expectations: [], violations: [] };
    }

    this.isHeld = false;
    this.#change({ outcome });
    return outcome;
  }

  #beforeStep(step: Step): Promise<void> | undefined {
    const holds = this.#stepsBegun === this.#holdsAfter;
    this.#stepsBegun++;
    if (holds) {
      return this.#hold().then(() => this.#announce(step));
    }
    return this.#announce(step);
  }

  #hold(): Promise<void> {
    const giveUp = () => this.#released.reject(new Error(`it has waited for ${HELD_MS_MAX / 60_000} minutes`));
    const timer = this.#cluster.world.clock.setTimer(HELD_MS_MAX, giveUp);
    this.isHeld = true;
    this.status = { name: this.status.name, told: [] };
    this.#firstToldMs = undefined;
    this.#latest = { captions: [], atMs: 0 };
    this.#held.resolve();
    return this.#released.promise.finally(() => timer.cancel());
  }

  /** @returns a promise if the step must wait */
  #announce(step: Step): Promise<void> | undefined {
    if (step.phase === 'cleanup') {
      this.#change({ isCleaningUp: true, caption: 'The rest is clean-up.' });
    }
    this.#tell(sentenceBefore(step));
    return step.name === RESULT_STEP ? this.#showResult() : undefined;
  }

  async #showResult(): Promise<void> {
    await this.#cluster.world.clock.sleep(CATCH_UP_MS);
    await this.#checkDaemons();
    this.#change({ hasResult: true });
  }

  #afterStep(step: LiveStep): void {
    const { what, unrecorded } = step;
    const problem = step.problem && [step.problem, unrecorded].filter(Boolean).join('\n');
    this.#onLine(problem === undefined ? `ok      ${what}` : `FAILED  ${what}: ${problem}`);
    if (problem === undefined) {
      this.#tell(sentenceAfter(step), step.momentMs);
    } else {
      this.status = { ...this.status, problem };
    }
  }

  /** @param momentMs when it happened, if that was before it was seen */
  #tell(text: string | undefined, momentMs?: number): void {
    if (text === undefined || this.status.isCleaningUp) {
      return;
    }
    const atMs = this.#cluster.world.clock.now();
    const unread = atMs - this.#latest.atMs < UNREAD_MS ? this.#latest.captions : [];
    const captions = [...unread, text].slice(-CAPTIONS_MAX);
    this.#latest = { captions, atMs };
    const happenedMs = momentMs ?? atMs;
    this.#firstToldMs ??= happenedMs;
    const told = [...this.status.told, { afterMs: Math.max(0, happenedMs - this.#firstToldMs), text }];
    this.#change({ told, caption: captions.join(' ') });
  }

  #change(news: Partial<ExperimentStatus>): void {
    this.status = { ...this.status, ...news };
    this.#onNews();
  }
}
