// Plays the trials of a search, and the simulated runs of a study, in processes of their own, one for each core. They exchange lines of JSON.

import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { availableParallelism, totalmem } from 'node:os';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { messageOf, omit } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Experiment, Play, RunResult, RunSummary } from '@wherry/lab';
import type { LabContext } from '../lab-host/lab-context.ts';

/**
 * A process is replaced when it has played this many trials and is this large. A simulated daemon is never stopped in
 * order, so a trial may leave parts of its cluster in memory. A new process is slow until it has compiled its code.
 */
const TRIALS_PER_PROCESS_MIN = 15;
const PROCESS_BYTES_MAX = 450 << 20;

export const PARALLEL_MAX = 256;
const SIGNAL_DELAY_MS = 100;

/** Leaves room for a run that is larger than most. */
const BYTES_PER_PROCESS = 1 << 30;

/** One process for each core, as far as the memory allows. */
export function defaultParallel(): number {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  return Math.min(availableParallelism(), Math.max(1, Math.floor(memoryBytes / BYTES_PER_PROCESS)));
}

interface TrialRequest {
  readonly experiment: Experiment;
  readonly seed: number;
  readonly bugs: readonly string[];
  readonly profile: RunResult['profile'];
  /** Leaves the timeline out of the reply, which is nearly all of it. */
  readonly isSummary: boolean;
}

type TrialReply = { readonly result: RunSummary; readonly residentBytes: number } | { readonly error: string };

interface Worker {
  readonly child: ChildProcessByStdio<Writable, Readable, null>;
  readonly replies: AsyncIterator<string>;
  trials: number;
}

/** The pool starts another process whenever all of its processes are busy. */
export class TrialPool implements Disposable {
  readonly #context: LabContext;
  readonly #bugs: readonly string[];
  readonly #profile: RunResult['profile'];
  readonly #nodeFlags: readonly string[];
  readonly #all = new Set<Worker>();
  readonly #idle: Worker[] = [];

  constructor(
    context: LabContext,
    bugs: readonly string[],
    profile: RunResult['profile'] = 'upstream',
    nodeFlags: readonly string[] = [],
  ) {
    this.#nodeFlags = nodeFlags;
    this.#context = context;
    this.#bugs = bugs;
    this.#profile = profile;
    context.signal.addEventListener('abort', () => this[Symbol.dispose](), { once: true });
  }

  readonly play: Play = (experiment, seed) => this.#request(experiment, seed, false) as Promise<RunResult>;

  /** @throws Failure if the run crashes */
  summarize(experiment: Experiment, seed: number): Promise<RunSummary> {
    return this.#request(experiment, seed, true);
  }

  async #request(experiment: Experiment, seed: number, isSummary: boolean): Promise<RunSummary> {
    this.#context.signal.throwIfAborted();
    const worker = this.#idle.pop() ?? this.#start();
    const request: TrialRequest = { experiment, seed, bugs: this.#bugs, profile: this.#profile, isSummary };
    worker.child.stdin.write(`${JSON.stringify(request)}\n`);
    const { done, value } = await worker.replies.next();
    this.#context.signal.throwIfAborted();
    if (done) {
      this.#end(worker);
      // Ctrl-C ends a process that is still starting, and this one may learn of the signal a moment later.
      await this.#context.clock.sleep(SIGNAL_DELAY_MS, this.#context.signal);
      throw new Failure(`The process that played ${experiment.name} has ended; with little memory, try --parallel 1`);
    }
    worker.trials++;
    const reply = JSON.parse(value) as TrialReply;
    if ('error' in reply) {
      this.#end(worker);
      throw new Failure(`Cannot play ${experiment.name}: ${reply.error}`);
    }
    if (worker.trials < TRIALS_PER_PROCESS_MIN || reply.residentBytes < PROCESS_BYTES_MAX) {
      this.#idle.push(worker);
    } else {
      this.#end(worker);
    }
    return reply.result;
  }

  [Symbol.dispose](): void {
    for (const worker of this.#all) {
      this.#end(worker);
    }
  }

  #end(worker: Worker): void {
    this.#all.delete(worker);
    worker.child.kill('SIGKILL');
  }

  #start(): Worker {
    const { node, programs, environment } = this.#context;
    const child = spawn(node, [...this.#nodeFlags, programs.commandLineFile, 'lab', 'play-trials'], {
      env: environment,
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    // Killing the child ends its output too, and `play` reports that.
    child.stdin.on('error', () => child.kill('SIGKILL'));
    const worker = { child, replies: createInterface({ input: child.stdout })[Symbol.asyncIterator](), trials: 0 };
    this.#all.add(worker);
    return worker;
  }
}

/** `wherry lab play-trials`: a process of the pool. It ends with its input. */
export async function playTrials({ programs, clock, signal, takeSignals }: LabContext): Promise<void> {
  // Ctrl-C reaches the pool too, which ends its processes. A trial that ended by itself would look like a crash.
  takeSignals(['SIGINT'], () => undefined);
  const { simulate, nodeFiles: files } = await programs.simulation();
  const nextTurn = (fn: () => void) => clock.setTimer(0, fn);
  const common = {
    nextTurn,
    files,
    command: '',
    node: process.version,
    onStep() {},
  } as const;
  for await (const line of createInterface({ input: process.stdin, signal })) {
    const { experiment, seed, bugs, profile, isSummary } = JSON.parse(line) as TrialRequest;
    // A signal keeps the cluster of every trial that has listened to it.
    const options = { ...common, seed, bugs, profile, signal: new AbortController().signal };
    const reply: TrialReply = await simulate(experiment, options).then(
      (result) => ({
        result: isSummary ? omit(result, 'events', 'writes', 'traffic', 'spans', 'curves') : result,
        residentBytes: process.memoryUsage.rss(),
      }),
      (error: unknown) => ({ error: messageOf(error) }),
    );
    process.stdout.write(`${JSON.stringify(reply)}\n`);
  }
}
