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
const CLEANUP_SPEED = 60;

/** Sets the speed of a lesson's run. It stops time at each piece of news, so that high speed does not carry it past one. */
export class LessonPace {
  /** Only if the lesson is about one. */
  readonly election: SlowElection | undefined;
  readonly #run: Run;
  #caption: string | undefined;
  #newsUs = 0;

  constructor(run: Run) {
    this.#run = run;
    const awaitsElection = run.scene.experiment?.steps.some(
      (step) => step.kind === 'until' && 'leader' in step.condition && step.condition.leader === 'store',
    );
    this.election = awaitsElection ? new SlowElection(leaderOf(run)) : undefined;
  }

  /** Undefined when the experiment has ended. */
  get speed(): number | undefined {
    const { experiments, nowUs } = this.#run;
    if (experiments.status?.outcome !== undefined) return undefined;
    if (experiments.status?.isCleaningUp && nowUs - this.#newsUs >= speeds[1].afterS * 1e6) return CLEANUP_SPEED;
    if (this.election?.state === 'slow') return ELECTION_SPEED;
    if (this.#caption === undefined) return BEFORE_FAULT_SPEED;
    // The followers' election timeouts are running out.
    if (this.election !== undefined && this.election.state === undefined) return speeds[0].speed;
    return speeds.findLast(({ afterS }) => nowUs - this.#newsUs >= afterS * 1e6)?.speed;
  }

  async advance(untilUs: number): Promise<void> {
    const run = this.#run;
    const { election } = this;
    // A fault that follows the set-up begins with the click, before any time has passed.
    if (this.#takeNews()) return;

    if (election !== undefined && election.state === undefined && this.#caption !== undefined) {
      await election.advance(run, untilUs);
    } else {
      const news = Promise.withResolvers<void>();
      run.experiments.onNews = news.resolve;
      await run.advanceUntil(news.promise, untilUs);
    }
    if (election?.state === 'slow') election.endIfShown(run);
    this.#takeNews();
  }

  /** @returns whether there is any */
  #takeNews(): boolean {
    const caption = this.#run.experiments.status?.caption;
    if (caption === this.#caption) return false;
    this.#caption = caption;
    this.#newsUs = this.#run.nowUs;
    return true;
  }
}
