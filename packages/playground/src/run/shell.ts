import { messageOf, ownValue } from '@wherry/formats';
import type { SimulatedCluster } from '@wherry/simulation';
import { runLine } from '@wherry/simulation/lab';
import type { SimulatedDaemons } from '../console/simulated-daemons.ts';
import type { FileChange, Output } from '../protocol/calls.ts';
import type { Action } from '../protocol/recording.ts';
import type { RunStatus } from '../protocol/status.ts';
import type { Draft } from './draft.ts';
import type { Experiments } from './experiments.ts';

type Command = Extract<Action, { readonly kind: 'command' }>;

const LAB_USAGE = 'Usage: lab list, or lab run <experiment or file>. The tab Course has the challenges.\n';

export interface ShellHost {
  readonly write: (output: Output) => void;
  readonly onFile?: (change: FileChange) => void;
}

/** Runs the terminal's lines, one at a time. */
export class Shell {
  /** Resolves when the last line has ended. */
  ended: Promise<void> = Promise.resolve();
  /** The exit code of the last line that has ended. */
  exitCode = 0;
  /** Whether the last action came from a recording, and not from the user. */
  isReplayed = false;
  editing: RunStatus['editing'];
  readonly #cluster: SimulatedCluster;
  readonly #daemons: SimulatedDaemons;
  readonly #experiments: Experiments;
  readonly #draft: Draft;
  readonly #host: ShellHost;
  #running: AbortController | undefined;
  /** Set while a command waits for the user. */
  #onAnswer: ((text: string | undefined) => void) | undefined;
  #asked = Promise.withResolvers<void>();
  /** Set while a shell in a container takes Ctrl-C for itself. */
  #onInterrupt: (() => void) | undefined;
  #edits = 0;

  constructor(
    cluster: SimulatedCluster,
    daemons: SimulatedDaemons,
    experiments: Experiments,
    draft: Draft,
    host: ShellHost,
  ) {
    this.#cluster = cluster;
    this.#daemons = daemons;
    this.#experiments = experiments;
    this.#draft = draft;
    this.#host = host;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  get isAsking(): boolean {
    return this.#onAnswer !== undefined;
  }

  /** Resolves when the line has ended, or waits for the user. */
  untilIdle(): Promise<void> {
    return Promise.race([this.ended, this.#asked.promise]);
  }

  /** @throws Error if a line still runs */
  start(command: Command): void {
    if (this.#running !== undefined) {
      throw new Error('A command still runs in the terminal. Ctrl-C ends it.');
    }
    const { write } = this.#host;
    this.#running = new AbortController();
    write({ kind: 'line', text: command.line });
    this.ended = this.#run(command, this.#running.signal)
      .then(
        (code) => {
          this.exitCode = code;
        },
        (error: unknown) => {
          this.exitCode = 1;
          write({ kind: 'stderr', text: `${messageOf(error)}\n` });
        },
      )
      .finally(() => {
        this.#running = undefined;
        this.#onInterrupt = undefined;
        this.#reply(undefined);
        write({ kind: 'end', text: '' });
      });
  }

  /** @throws Error unless a command waits for it */
  answer(text: string | undefined): void {
    if (this.#onAnswer === undefined) {
      throw new Error('The command has ended.');
    }
    if (this.editing === undefined) {
      this.#host.write({ kind: 'answer', text: text ?? '' });
    }
    this.#reply(text);
  }

  interrupt(): void {
    if (this.#onInterrupt !== undefined) {
      this.#onInterrupt();
    } else {
      this.#running?.abort();
    }
    this.#reply(undefined);
  }

  #ask(): Promise<string | undefined> {
    // If a pipeline has two readers, the earlier one gets the end of its input.
    this.#onAnswer?.(undefined);
    this.#asked.resolve();
    return new Promise((resolve) => {
      this.#onAnswer = resolve;
    });
  }

  #reply(text: string | undefined): void {
    this.#onAnswer?.(text);
    this.#onAnswer = undefined;
    this.#asked = Promise.withResolvers();
    this.editing = undefined;
  }

  #run({ line, files = {} }: Command, signal: AbortSignal): Promise<number> {
    const host = this.#host;
    const lab = {
      summary: 'List the experiments of the failure lab, or run one on this cluster',
      run: (words: readonly string[], write: (text: string) => void) => this.#lab(words, files, write, signal),
    };
    return runLine(this.#cluster, line, {
      files,
      signal,
      commands: { lab },
      status: () => this.#daemons.status(),
      write: (text, kind) => host.write({ kind, text }),
      onFile: (name, text) => host.onFile?.({ name, text, isReplayed: this.isReplayed }),
      onChange: (command) => this.#draft.add({ kind: 'run', command }),
      edit: async (name, text) => {
        this.#edits++;
        this.editing = { name, text, count: this.#edits };
        return (await this.#ask()) ?? text;
      },
      keyboard: {
        readLine: (prompt) => {
          host.write({ kind: 'prompt', text: prompt });
          return this.#ask();
        },
        onInterrupt: (handler, until) => {
          this.#onInterrupt = handler;
          until.addEventListener('abort', () => {
            this.#onInterrupt = undefined;
          });
        },
      },
    });
  }

  async #lab(
    words: readonly string[],
    files: Readonly<Record<string, string>>,
    write: (text: string) => void,
    signal: AbortSignal,
  ): Promise<number> {
    const [verb, name, ...more] = words.filter((word) => word !== '--simulate');
    if (verb === 'list' && name === undefined) {
      for (const each of this.#experiments.experiments()) {
        write(`${each.name.padEnd(24)}${each.title}\n`);
      }
      return 0;
    }
    if (verb !== 'run' || name === undefined || more.length > 0) {
      write(LAB_USAGE);
      return verb === '--help' ? 0 : 1;
    }
    const text = ownValue(files, name);
    const verdict = await this.#experiments.play(
      name.replace(/\.ya?ml$/i, ''),
      text,
      (each) => write(`${each}\n`),
      signal,
      files,
    );
    write(`${verdict}\n`);
    return verdict === 'passed' ? 0 : 2;
  }
}
