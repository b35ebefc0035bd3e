import { type ConfigMap, isNotFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { type Forgotten, type NumberedWriter, numberOf } from './numbered-writer.ts';

const EVERY_MS = 40;
const ANSWER_MS_MAX = 15_000;

export interface ReaderOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly namespace: string;
  readonly writer: Pick<NumberedWriter, 'latest' | 'touches'>;
}

/**
 * Reads what a writer is just writing, by get and by list in turns. An object has one writer and its number only grows, so
 * reads are linearizable exactly if each finds at least what was acknowledged or read before it began, and at most what
 * was asked for when it ended.
 */
export class Reader {
  /** Lists that were older than one before them. */
  readonly stepsBack: string[] = [];
  readonly #options: ReaderOptions;
  readonly #stop = new AbortController();
  readonly #found = new Map<string, number>();
  readonly #problems: { readonly name: string; readonly text: string }[] = [];
  #revision = 0n;
  #done: Promise<void> | undefined;

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  /** The highest of any list. */
  get revision(): bigint {
    return this.#revision;
  }

  start(): void {
    this.#done = this.#readAll();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** Reads that no single order of all requests explains. */
  problems(forgotten?: Forgotten): readonly string[] {
    return this.#problems
      .filter(({ name }) => forgotten === undefined || !this.#options.writer.touches(name, forgotten))
      .map(({ text }) => text);
  }

  async #readAll(): Promise<void> {
    for (let byList = false; await pause(this.#options.clock, EVERY_MS, this.#stop.signal); byList = !byList) {
      const { latest } = this.#options.writer;
      if (latest === undefined) continue;
      const { name, numbers } = latest;
      const least = Math.max(numbers.acknowledged, this.#found.get(name) ?? -1);
      const found = await this.#read(name, byList);
      if (found === 'no answer') continue;
      const number = found === undefined ? -1 : numberOf(found);
      this.#found.set(name, number);
      if (number >= least && number <= numbers.asked) continue;
      const text = `a read of ${name} found ${found === undefined ? 'nothing' : number}, must be ${least} to ${numbers.asked}`;
      this.#problems.push({ name, text });
    }
  }

  /** A cluster that is broken on purpose may refuse; it must only not lie. */
  async #read(name: string, byList: boolean): Promise<ConfigMap | undefined | 'no answer'> {
    const { client, namespace } = this.#options;
    const where = { namespace, signal: AbortSignal.any([this.#stop.signal, AbortSignal.timeout(ANSWER_MS_MAX)]) };
    try {
      if (!byList) return await client.get(resources.configmaps, name, where);
      const list = await client.list(resources.configmaps, { ...where, fieldSelector: `metadata.name=${name}` });
      const revision = BigInt(list.metadata?.resourceVersion ?? '0');
      if (revision < this.#revision) this.stepsBack.push(`a list at ${revision} came after one at ${this.#revision}`);
      else this.#revision = revision;
      return list.items[0];
    } catch (error) {
      return isNotFound(error) ? undefined : 'no answer';
    }
  }
}
