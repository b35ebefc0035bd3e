// What a command sees: its streams, its environment, and the system that it runs on.
import type { Clock } from '@wherry/daemon';
import type { Files } from './files.ts';

export type Write = (text: string) => void;

export interface Input {
  /** @returns undefined at the end */
  read(): Promise<string | undefined>;
  /** Puts back what was read too much. */
  unread(text: string): void;
}

/** The user at a terminal. */
export interface Keyboard {
  /** @returns undefined after Ctrl-D */
  readLine(prompt: string): Promise<string | undefined>;
  /** Until the signal aborts, Ctrl-C calls the handler instead of ending the terminal's command. */
  onInterrupt(handler: () => void, signal: AbortSignal): void;
}

/** @returns the exit code */
export type Program = (args: readonly string[], process: Process) => number | Promise<number>;

export type Programs = Readonly<Record<string, Program>>;

/** A container, or the terminal. */
export interface System {
  readonly clock: Clock;
  readonly files: Files;
  /** Whether messages are those of BusyBox, or else of GNU's programs. */
  readonly isBusybox: boolean;
  /**
   * @returns undefined if there is no such program
   * @throws NotSimulated if there may be one
   */
  find(name: string, process: Process): Program | undefined;
}

export interface Process {
  readonly system: System;
  readonly environment: ReadonlyMap<string, string>;
  readonly directory: string;
  /** Absent if nothing is piped or redirected into it. */
  readonly stdin: Input | undefined;
  readonly stdout: Write;
  readonly stderr: Write;
  readonly keyboard?: Keyboard | undefined;
  /** This signal kills the process when it aborts. */
  readonly signal: AbortSignal;
  /** Only a container's first process has handlers. That process ignores a signal for which it has set no handler. */
  readonly handlers?: Map<string, () => void> | undefined;
  /** A process shares its pace with its children. */
  readonly pace: Pace;
  /** How many shells and functions it runs in. */
  readonly depth: number;
}

/** A real system may be able to do it. The message names the thing, as the subject of a sentence. */
export class NotSimulated extends Error {}

/** Ends a program with this message on its standard error. */
export class ProgramError extends Error {
  readonly code: number;

  constructor(message: string, code = 1) {
    super(message);
    this.code = code;
  }
}

const COMMANDS_AT_ONCE = 5_000;
const COMMANDS_PER_SECOND = 50;
export const JOBS_MAX = 100;

/** Computing takes no virtual time, so an endless loop would stop the simulation. This token bucket makes it wait. */
export class Pace {
  readonly #clock: Clock;
  #left = COMMANDS_AT_ONCE;
  #atMs: number;
  #jobs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#atMs = clock.monotonicMs();
  }

  /** @throws NotSimulated if too many jobs run in the background */
  inBackground<T>(job: () => Promise<T>): Promise<T> {
    if (this.#jobs >= JOBS_MAX) {
      throw new NotSimulated(`a script with more than ${JOBS_MAX} jobs`);
    }
    this.#jobs++;
    return job().finally(() => this.#jobs--);
  }

  /** The shell calls this before each command. */
  async take(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const nowMs = this.#clock.monotonicMs();
    const refilled = ((nowMs - this.#atMs) * COMMANDS_PER_SECOND) / 1000;
    this.#left = Math.min(COMMANDS_AT_ONCE, this.#left + refilled) - 1;
    this.#atMs = nowMs;
    if (this.#left < 0) {
      await this.#clock.sleep(Math.ceil((-this.#left * 1000) / COMMANDS_PER_SECOND), signal);
    }
  }
}

const TEXT_CHARACTERS_MAX = 4 << 20;

/** @throws NotSimulated if a variable, a pipe or a word has grown too long */
export function limited(text: string): string {
  if (text.length > TEXT_CHARACTERS_MAX) {
    throw new NotSimulated('a text of more than 4 MiB');
  }
  return text;
}

export class Pipe implements Input {
  /** Kills the writer, as SIGPIPE does. */
  onBroken: (() => void) | undefined;
  #hasReader = true;
  #isUsed = false;
  #text = '';
  #isClosed = false;
  #onChange = Promise.withResolvers<void>();

  static of(text: string): Pipe {
    const pipe = new Pipe();
    pipe.write(text);
    pipe.close();
    return pipe;
  }

  readonly write: Write = (text) => {
    if (!this.#hasReader) {
      return this.onBroken?.();
    }
    this.#isUsed ||= text !== '';
    this.#text = limited(this.#text + text);
    this.#onChange.resolve();
  };

  /** A writer that has begun is ended at once, so that `get pods -w | head` does not wait for another change. */
  stopReading(): void {
    this.#hasReader = false;
    if (this.#isUsed) {
      this.onBroken?.();
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#onChange.resolve();
  }

  async read(): Promise<string | undefined> {
    while (this.#text === '' && !this.#isClosed) {
      this.#onChange = Promise.withResolvers();
      await this.#onChange.promise;
    }
    const text = this.#text;
    this.#text = '';
    return text === '' ? undefined : text;
  }

  unread(text: string): void {
    this.#text = text + this.#text;
  }
}

export async function readAll(input: Input | undefined): Promise<string> {
  let all = '';
  for (let text = await input?.read(); text !== undefined; text = await input?.read()) {
    all = limited(all + text);
  }
  return all;
}

/** @returns the next line with its newline, if it has one; undefined at the end */
export async function readLine(input: Input | undefined): Promise<string | undefined> {
  let line = '';
  for (let text = await input?.read(); text !== undefined; text = await input?.read()) {
    const end = text.indexOf('\n') + 1;
    if (end > 0) {
      input?.unread(text.slice(end));
      return line + text.slice(0, end);
    }
    line = limited(line + text);
  }
  return line === '' ? undefined : line;
}

/** Rejects with the signal's reason when that aborts first. */
export function unlessKilled<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const onAbort = (): void => reject(signal.reason);
    if (signal.aborted) {
      onAbort();
    }
    signal.addEventListener('abort', onAbort, { once: true });
    void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}

export const untilKilled = (signal: AbortSignal): Promise<never> => unlessKilled(new Promise(() => undefined), signal);

/** Runs a program, and prints its error as it would. */
export async function runProgram(
  program: Program,
  [name = '', ...args]: readonly string[],
  process: Process,
): Promise<number> {
  try {
    return await program(args, process);
  } catch (error) {
    if (!(error instanceof ProgramError)) {
      throw error;
    }
    process.stderr(`${name.replace(/.*\//, '')}: ${error.message}\n`);
    return error.code;
  }
}

/** A process that can be killed without its parent. Call `end` when it has exited. */
export function childOf(parent: Process): { readonly process: Process; kill(): void; end(): void } {
  // AbortSignal.any would keep every child of a long loop until the parent ends.
  const own = new AbortController();
  const kill = (): void => own.abort();
  if (parent.signal.aborted) {
    kill();
  }
  parent.signal.addEventListener('abort', kill, { once: true });
  return {
    process: { ...parent, signal: own.signal, handlers: undefined },
    kill,
    end: () => parent.signal.removeEventListener('abort', kill),
  };
}
