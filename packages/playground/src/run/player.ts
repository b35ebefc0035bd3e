import { toYaml } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { onlyReads } from '@wherry/simulation/lab';
import type { CourseFiles, ForeignCourse } from '../course/course.ts';
import type { Calls, FileProblem } from '../protocol/calls.ts';
import type { Action, Recording } from '../protocol/recording.ts';
import { MESSAGES_SPEED_MAX, type MessageView, type RunStatus, type StartProgress } from '../protocol/status.ts';
import { complete } from './complete.ts';
import { type ExperimentRun, HELD_MS_MAX } from './experiment-run.ts';
import { LessonPace } from './lesson-pace.ts';
import { Run, type RunHost } from './run.ts';
import { ELECTION_SPEED, SlowElection } from './slow-election.ts';

const TICK_MS = 20;
/** If the machine is slower than that, the cluster falls behind instead of catching up. */
const LAG_MS_MAX = 200;
/** Virtual time passes in portions of at most this, and the user's calls come between them. */
const PORTION_US = 1e6;
const SKIP_PORTION_US = 1e5;
const SKIP_US_MAX = 15 * 60e6;
/** A skip goes on until nothing has happened for the first of these times, and at most for the second. */
const SKIP_QUIET_US = 1e6;
const SKIP_FOLLOWING_US_MAX = 5e6;
/** A step includes the messages that follow its first within this time, such as one event for several watchers. */
const STEP_GROUP_US = 200;
const STEP_US_MAX = 5e6;
/** What a command that only reads gets while time is paused. */
const READ_US_MAX = 1e6;
const MESSAGES_MAX = 100;
/** How often the speed that is reached is measured. */
const MEASURE_EVERY_MS = 1_000;
/** Time is paused for a student who has left a lesson's question open, well before the lesson would give up. */
const AWAY_US = (HELD_MS_MAX * 1000) / 2;
/** The speed from so many virtual seconds after the start of a challenge's check, so that a long wait is short. */
const checkSpeeds = [
  { afterS: 1.5, speed: 5 },
  { afterS: 7, speed: 20 },
  { afterS: 20, speed: 60 },
] as const;

/** Advances a run's virtual time at the chosen speed, by steps, or to the next event worth showing. */
export class Player implements Calls {
  readonly #host: RunHost;
  /** The real one. */
  readonly #clock: Clock;
  readonly #onFailure: (error: unknown) => void;
  #starting: Run | undefined;
  #started: { readonly run: Run; readonly recording: Recording } | undefined;
  /** The end of the last work that lets time pass. */
  #queue: Promise<unknown> = Promise.resolve();
  #isPaused = true;
  /** Undefined while the run sets its own speed. */
  #chosenSpeed: number | undefined;
  #isReplaying = true;
  /** Replaced or removed to end a skip. */
  #skip: object | undefined;
  readonly #election = new SlowElection();
  /** Only a lesson has a pace. */
  #pace: LessonPace | undefined;
  /** The run of a lesson at whose result time has been paused. */
  #pausedFor: ExperimentRun | undefined;
  /** When the check that runs began. */
  #checkUs: number | undefined;
  /** Whether the lesson has its result, or the challenge is solved. */
  #isAchieved = false;
  #achievedUs: number | undefined;
  #measured = { atMs: 0, nowUs: 0, reached: 0 };

  /** @param onFailure called if an event of the simulation throws; time then stops */
  constructor(host: RunHost, clock: Clock, onFailure: (error: unknown) => void) {
    this.#host = host;
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  get status(): RunStatus | undefined {
    if (this.#started === undefined) {
      return undefined;
    }
    const { run, recording } = this.#started;
    const election = (this.#pace?.election ?? this.#election).state;
    return {
      scene: recording.scene,
      ...(run.scene.subject && { subject: run.scene.subject }),
      seed: recording.seed,
      phase: this.#isReplaying ? 'replaying' : 'ready',
      nowUs: run.nowUs,
      epochMs: run.cluster.world.timeline.epochMs,
      speed: this.#speed,
      reached: this.#measured.reached,
      playSpeed: this.#playSpeed,
      trace: run.cluster.world.trace.hash,
      messages: this.#speed > MESSAGES_SPEED_MAX || this.#isReplaying || this.#skip ? [] : messagesOf(run),
      isCommandRunning: run.shell.isRunning && !run.shell.isAsking,
      isSkipping: this.#skip !== undefined,
      ...(run.shell.editing && { editing: run.shell.editing }),
      ...(election && { election }),
      ...(run.experiments.status && { experiment: run.experiments.status }),
      ...(run.scene.challenge && { challenge: run.scene.challenge.status }),
      ...(this.#achievedUs !== undefined && { achievedUs: this.#achievedUs }),
    };
  }

  /** The progress of the start is reported until `status` is defined. */
  get progress(): StartProgress | undefined {
    return this.#starting?.progress;
  }

  async start(recording: Recording, speed: number, courseFiles?: CourseFiles): Promise<ForeignCourse | undefined> {
    const run = await Run.start(recording, { ...this.#host, courseFiles }, (starting) => {
      this.#starting = starting;
    });
    this.#started = { run, recording };
    this.#isPaused = speed === 0;
    this.#pace = run.scene.subject && new LessonPace(run);
    this.#isReplaying = recording.untilUs > run.nowUs;
    this.#play(run, recording.untilUs).catch(this.#onFailure);
    return run.scene.linked;
  }

  get(path: string): Promise<unknown> {
    return this.#run.api.get(path);
  }

  async act(action: Action): Promise<unknown> {
    const setsOwnSpeed = action.kind === 'check' || (action.kind === 'experiment' && this.#pace !== undefined);
    if (setsOwnSpeed) {
      this.#chosenSpeed = undefined;
      this.#isPaused = false;
    }
    const isRead = action.kind === 'command' && this.#speed < 1 && (await onlyReads(action.line));
    const { result } = await this.#inTurn(async (run) => {
      const begun = await run.act(action);
      if (isRead || action.kind === 'interrupt') {
        await run.advanceUntil(run.shell.untilIdle(), run.nowUs + READ_US_MAX);
      }
      return begun;
    });
    return result;
  }

  async pause(): Promise<void> {
    this.#isPaused = true;
    this.#skip = undefined;
    await this.#queue;
  }

  async play(): Promise<void> {
    this.#isPaused = false;
  }

  async setSpeed(speed: number): Promise<void> {
    this.#chosenSpeed = speed;
    this.#skip = undefined;
  }

  async step(skipsRoutine: boolean): Promise<void> {
    await this.pause();
    await this.#inTurn(async (run) => {
      const sent = Promise.withResolvers<void>();
      run.inFlight.onSend = ({ open }) => {
        const isSkipped = skipsRoutine && open().isRoutine;
        if (!isSkipped) {
          sent.resolve();
        }
      };
      await run.advanceUntil(sent.promise, run.nowUs + STEP_US_MAX);
      run.inFlight.onSend = () => undefined;
      await run.advanceTo(run.nowUs + STEP_GROUP_US);
    });
  }

  async skip(): Promise<string> {
    const { monitor, nowUs, shell } = this.#run;
    const skip = {};
    const { count } = monitor.news;
    const { isRunning, ended } = shell;
    this.#skip = skip;
    try {
      while (this.#skip === skip && monitor.news.count === count) {
        // The next of several pasted lines may have begun already.
        if (isRunning && (!shell.isRunning || shell.ended !== ended)) {
          return 'The command has ended.';
        }
        if (this.#run.nowUs - nowUs >= SKIP_US_MAX) {
          return 'Nothing has happened in 15 minutes.';
        }
        await this.#inTurn((run) => run.advanceTo(run.nowUs + SKIP_PORTION_US));
      }
      await this.#passFollowingNews(skip);
      return this.#skip === skip ? monitor.news.since(count) : '';
    } finally {
      if (this.#skip === skip) {
        this.#skip = undefined;
      }
    }
  }

  /** One thing that happens, such as an eviction, is many changes in a row. */
  async #passFollowingNews(skip: object): Promise<void> {
    const { monitor, nowUs } = this.#run;
    let last = { count: monitor.news.count, atUs: nowUs };
    while (
      this.#skip === skip &&
      this.#run.nowUs < Math.min(last.atUs + SKIP_QUIET_US, nowUs + SKIP_FOLLOWING_US_MAX)
    ) {
      await this.#inTurn((run) => run.advanceTo(run.nowUs + SKIP_PORTION_US));
      if (monitor.news.count !== last.count) {
        last = { count: monitor.news.count, atUs: this.#run.nowUs };
      }
    }
  }

  async message(id: number): Promise<string> {
    const message = this.#run.inFlight.messages.get(id);
    if (message === undefined) {
      throw new Error('That message has arrived.');
    }
    return toYaml(message.open().fields);
  }

  complete(line: string, files: readonly string[]): Promise<readonly string[]> {
    return complete(this.#run, line, files);
  }

  async fileProblems(name: string, text: string): Promise<readonly FileProblem[]> {
    return (await import('./file-problems.ts')).fileProblems(name, text);
  }

  /** During a replay, this returns the whole recording. */
  async sharedRecording(): Promise<Recording> {
    const recording = await this.recording();
    // Most runs have none, and need not load that code.
    if (!/secret/i.test(JSON.stringify(recording))) {
      return recording;
    }
    return (await import('./without-secrets.ts')).withoutSecrets(recording);
  }

  async recording(): Promise<Recording> {
    await this.#queue;
    return this.#isReplaying && this.#started ? this.#started.recording : this.#run.recording;
  }

  async experimentFile(): Promise<string> {
    return (await import('./experiment-file.ts')).experimentFile(this.#run);
  }

  report(): Promise<string> {
    return this.#run.experiments.report();
  }

  get #run(): Run {
    if (this.#started === undefined) {
      throw new Error('The cluster is starting.');
    }
    return this.#started.run;
  }

  get #speed(): number {
    return this.#isPaused ? 0 : this.#playSpeed;
  }

  get #playSpeed(): number {
    if (this.#chosenSpeed !== undefined) {
      return this.#chosenSpeed;
    }
    if (this.#election.state === 'slow') {
      return ELECTION_SPEED;
    }
    const checkedUs = this.#run.nowUs - (this.#checkUs ?? Infinity);
    return this.#pace?.speed ?? checkSpeeds.findLast(({ afterS }) => checkedUs >= afterS * 1e6)?.speed ?? 1;
  }

  async #play(run: Run, replayUntilUs: number): Promise<never> {
    do {
      await this.#enqueue(() => run.advanceTo(Math.min(replayUntilUs, run.nowUs + PORTION_US)));
    } while (run.nowUs < replayUntilUs);
    this.#isReplaying = false;
    let owedUs = 0;
    let lastMs = this.#clock.monotonicMs();
    for (;;) {
      const atMs = this.#clock.monotonicMs();
      const usPerMs = Math.min(this.#speed, Number.MAX_SAFE_INTEGER) * 1000;
      owedUs = Math.min(owedUs + (atMs - lastMs) * usPerMs, LAG_MS_MAX * usPerMs);
      lastMs = atMs;
      this.#measure(atMs, run.nowUs);
      const portionUs = this.#skip === undefined ? Math.floor(Math.min(owedUs, PORTION_US)) : 0;
      owedUs -= portionUs;
      if (portionUs > 0) {
        await this.#enqueue(() => this.#advance(run, run.nowUs + portionUs));
      }
      if (portionUs < PORTION_US) {
        await this.#clock.sleep(TICK_MS);
      }
    }
  }

  async #advance(run: Run, untilUs: number): Promise<void> {
    if (this.#pace?.speed !== undefined) {
      return this.#pace.advance(untilUs);
    }
    if (run.experiments.last?.isHeld && run.nowUs < AWAY_US && untilUs >= AWAY_US) {
      this.#isPaused = true;
    }

    // Only real time is slowed down for an election, so any other speed that the user has chosen stays.
    const election = this.#election;
    const isApplication = this.#started?.recording.scene.kind === 'application';
    if (election.state !== undefined || this.#speed !== 1 || !isApplication) {
      return run.advanceTo(untilUs);
    }
    const hasBegun = await election.advance(run, untilUs);
    if (hasBegun && this.#chosenSpeed === 1) {
      this.#chosenSpeed = undefined;
    }
  }

  /** Called whenever time has passed, in whichever way, so that a step or a skip leaves no slow motion behind. */
  #followRun(): void {
    const run = this.#run;
    const { last, status } = run.experiments;
    if (this.#election.state === 'slow') {
      this.#election.endIfShown(run);
    }
    this.#pace?.follow();
    this.#checkUs = run.scene.challenge?.status.check === 'running' ? (this.#checkUs ?? run.nowUs) : undefined;
    const isAchieved = status?.hasResult === true || run.scene.challenge?.status.check === 'solved';
    if (isAchieved && !this.#isAchieved && !this.#isReplaying) {
      this.#achievedUs = run.nowUs;
    }
    this.#isAchieved = isAchieved;
    if (status?.hasResult && this.#pausedFor !== last) {
      this.#pausedFor = last;
      this.#isPaused = true;
      this.#skip = undefined;
    }
  }

  #measure(atMs: number, nowUs: number): void {
    const last = this.#measured;
    const realMs = atMs - last.atMs;
    if (realMs < MEASURE_EVERY_MS) {
      return;
    }
    const virtualMs = (nowUs - last.nowUs) / 1000;
    this.#measured = { atMs, nowUs, reached: virtualMs / realMs };
  }

  async #inTurn<T>(work: (run: Run) => Promise<T>): Promise<T> {
    if (this.#isReplaying) {
      throw new Error('The run is still being replayed.');
    }
    return this.#enqueue(() => work(this.#run));
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work).finally(() => this.#followRun());
    // The caller gets the rejection.
    this.#queue = result.catch(() => undefined);
    return result;
  }
}

const messagesOf = ({ inFlight }: Run): readonly MessageView[] =>
  [...inFlight.messages].slice(0, MESSAGES_MAX).map(([id, message]) => {
    const { kind, raftKind, from, to, summary, isRoutine, fields } = message.open();
    const label = voteLabel(raftKind, fields);
    return { id, kind, from, to, summary, isRoutine, progress: inFlight.progress(message), ...(label && { label }) };
  });

function voteLabel(raftKind: string | undefined, fields: object): string | undefined {
  if (raftKind === 'preVote') {
    return 'pre-vote?';
  }
  if (raftKind === 'requestVote') {
    return 'vote?';
  }
  if (!('granted' in fields)) {
    return undefined;
  }
  return fields.granted ? 'yes' : 'no';
}
