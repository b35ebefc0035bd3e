import { messageOf, ownValue } from '@wherry/formats';
import type { SimulatedCluster } from '@wherry/simulation';
import { runLine } from '@wherry/simulation/lab';
import type { Output } from '../protocol/calls.ts';
import type { Action } from '../protocol/recording.ts';
import type { Draft } from './draft.ts';
import type { Experiments } from './experiments.ts';

type Command = Extract<Action, { readonly kind: 'command' }>;

const LAB_USAGE = 'Usage: lab list, or lab run <experiment or file>. The tab Course has the challenges.\n';

/** Runs the terminal's lines, one at a time. */
export class Shell {
  /** Resolves when the last line has ended. */
  ended: Promise<void> = Promise.resolve();
  readonly #cluster: SimulatedCluster;
  readonly #experiments: Experiments;
  readonly #draft: Draft;
  readonly #write: (output: Output) => void;
  #running: AbortController | undefined;

  constructor(cluster: SimulatedCluster, experiments: Experiments, draft: Draft, write: (output: Output) => void) {
    this.#cluster = cluster;
    this.#experiments = experiments;
    this.#draft = draft;
    this.#write = write;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** @throws Error if a line still runs */
  start(command: Command): void {
    if (this.#running !== undefined) throw new Error('A command still runs in the terminal. Ctrl-C ends it.');
    this.#running = new AbortController();
    this.#write({ kind: 'line', text: command.line });
    const keep = this.#draft.reserve(command);
    this.ended = this.#run(command, this.#running.signal)
      .then((code) => void (code === 0 && keep()))
      .catch((error: unknown) => this.#write({ kind: 'stderr', text: `${messageOf(error)}\n` }))
      .finally(() => {
        this.#running = undefined;
        this.#write({ kind: 'end', text: '' });
      });
  }

  interrupt(): void {
    this.#running?.abort();
  }

  #run({ line, files = {} }: Command, signal: AbortSignal): Promise<number> {
    const lab = {
      summary: 'List the experiments of the failure lab, or run one on this cluster',
      run: (words: readonly string[], write: (text: string) => void) => this.#lab(words, files, write, signal),
    };
    const write = (text: string, kind: 'stdout' | 'stderr'): void => this.#write({ kind, text });
    return runLine(this.#cluster, line, { files, write, signal, commands: { lab } });
  }

  async #lab(
    words: readonly string[],
    files: Readonly<Record<string, string>>,
    write: (text: string) => void,
    signal: AbortSignal,
  ): Promise<number> {
    const [verb, name, ...more] = words.filter((word) => word !== '--simulate');
    if (verb === 'list' && name === undefined) {
      for (const each of this.#experiments.experiments()) write(`${each.name.padEnd(24)}${each.title}\n`);
      return 0;
    }
    if (verb !== 'run' || name === undefined || more.length > 0) {
      write(LAB_USAGE);
      return verb === '--help' ? 0 : 1;
    }
    const text = ownValue(files, name);
    const verdict = await this.#experiments.play(
      name.replace(/\.ya?ml$/, ''),
      text,
      (each) => write(`${each}\n`),
      signal,
    );
    write(`${verdict}\n`);
    return verdict === 'passed' ? 0 : 2;
  }
}
