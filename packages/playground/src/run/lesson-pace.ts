import type { Run } from './run.ts';
import { ELECTION_SPEED, leaderOf, SlowElection } from './slow-election.ts';

/** The speed from so many virtual seconds after the latest news. What follows a fault is slow, and a long wait is short. */
const speeds = [
  { afterS: 0, speed: 0.25 },
  { afterS: 0.5, speed: 1 },
  { afterS: 2, speed: 5 },
  { afterS: 12, speed: 20 },
  { afterS: 60, speed: 60 },
] as const;
const BEFORE_FAULT_SPEED = 2;
/** After this time without a first piece of news, the lesson speeds up as in any other long wait. */
const BEFORE_FAULT_US_MAX = 12e6;
const CLEANUP_SPEED = 60;

/** Sets the speed of a lesson's run. It stops time at each piece of news, so that high speed does not carry it past one. */
export class LessonPace {
  /** This is set only if the lesson waits for the store to elect a leader. */
  readonly election: SlowElection | undefined;
  readonly #run: Run;
  #caption: string | undefined;
  #newsUs: number;

  constructor(run: Run) {
    this.#run = run;
    this.#newsUs = run.nowUs;
    const awaitsElection = run.scene.experiment?.steps.some(
      (step) => step.kind === 'until' && step.condition.kind === 'leader' && step.condition.leader === 'store',
    );
    this.election = awaitsElection ? new SlowElection(leaderOf(run)) : undefined;
  }

  /** Undefined unless the lesson's experiment runs. */
  get speed(): number | undefined {
    const { experiments, scene, nowUs } = this.#run;
    const { status } = experiments;
    if (status === undefined || status.name !== scene.experiment?.name || status.outcome !== undefined) {
      return undefined;
    }
    if (status.isCleaningUp && nowUs - this.#newsUs >= speeds[1].afterS * 1e6) {
      return CLEANUP_SPEED;
    }
    if (this.election?.state === 'slow') {
      return ELECTION_SPEED;
    }
    if (this.#caption === undefined && nowUs - this.#newsUs < BEFORE_FAULT_US_MAX) {
      return BEFORE_FAULT_SPEED;
    }
    if (this.#awaitedElection !== undefined) {
      return speeds[0].speed;
    }
    return speeds.findLast(({ afterS }) => nowUs - this.#newsUs >= afterS * 1e6)?.speed;
  }

  /** Call `follow` afterwards. */
  async advance(untilUs: number): Promise<void> {
    const run = this.#run;
    const election = this.#awaitedElection;
    if (election !== undefined) {
      await election.advance(run, untilUs);
      return;
    }
    const news = Promise.withResolvers<void>();
    run.experiments.onNews = news.resolve;
    await run.advanceUntil(news.promise, untilUs);
  }

  /** Takes what has happened since the last call. */
  follow(): void {
    const run = this.#run;
    if (this.election?.state === 'slow') {
      this.election.endIfShown(run);
    } else {
      this.election?.endIfMissed(run);
    }
    const { status } = run.experiments;
    const caption = status?.caption;
    // The time in which the question is open does not count.
    if (caption === this.#caption && status !== undefined) {
      return;
    }
    this.#caption = caption;
    this.#newsUs = run.nowUs;
  }

  /** Set while the followers' election timeouts are running out. */
  get #awaitedElection(): SlowElection | undefined {
    return this.#caption !== undefined && this.election?.state === undefined ? this.election : undefined;
  }
}
