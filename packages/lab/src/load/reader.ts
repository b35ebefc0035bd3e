import { type ConfigMap, isNotFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { type LostWriteWindow, type NumberedWriter, numberOf } from './numbered-writer.ts';

const INTERVAL_MS = 40;
const REQUEST_TIMEOUT_MS = 15_000;

export interface ReaderOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly namespace: string;
  readonly writer: Pick<NumberedWriter, 'latest' | 'touches'>;
}

/**
 * Reads the object that the writer is updating, alternating get and list. Each object has one writer and a counter that
 * only grows, so a read is linearizable exactly if it returns at least the value acknowledged or read before it began,
 * and at most the value sent when it ended.
 */
export class Reader {
  /** Lists whose resourceVersion was lower than that of an earlier list. */
  readonly stepsBack: string[] = [];
  /** How many lists were answered. */
  lists = 0;
  readonly #options: ReaderOptions;
  readonly #stop = new AbortController();
  readonly #found = new Map<string, number>();
  readonly #problems: { readonly name: string; readonly text: string }[] = [];
  #revision = 0n;
  #done: Promise<void> | undefined;

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  /** The highest resourceVersion of any list. */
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

  /** The reads that violate linearizability. */
  problems(forgotten?: LostWriteWindow): readonly string[] {
    return this.#problems
      .filter(({ name }) => forgotten === undefined || !this.#options.writer.touches(name, forgotten))
      .map(({ text }) => text);
  }

  async #readAll(): Promise<void> {
    for (let byList = false; await pause(this.#options.clock, INTERVAL_MS, this.#stop.signal); byList = !byList) {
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

  /** Errors are allowed during a fault; only wrong results count as violations. */
  async #read(name: string, byList: boolean): Promise<ConfigMap | undefined | 'no answer'> {
    const { client, namespace } = this.#options;
    const options = {
      namespace,
      signal: AbortSignal.any([this.#stop.signal, AbortSignal.timeout(REQUEST_TIMEOUT_MS)]),
    };
    try {
      if (!byList) return await client.get(resources.configmaps, name, options);
      const list = await client.list(resources.configmaps, { ...options, fieldSelector: `metadata.name=${name}` });
      this.lists += 1;
      const revision = BigInt(list.metadata?.resourceVersion ?? '0');
      if (revision < this.#revision) this.stepsBack.push(`a list at ${revision} came after one at ${this.#revision}`);
      else this.#revision = revision;
      return list.items[0];
    } catch (error) {
      return isNotFound(error) ? undefined : 'no answer';
    }
  }
}
