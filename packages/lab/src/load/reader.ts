import { type ConfigMap, isNotFound, resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { type History, versionOf } from './history.ts';
import type { NumberedWriter } from './numbered-writer.ts';
import { Pace, REQUEST_TIMEOUT_MS } from './pace.ts';

const INTERVAL_MS = 40;
const INTERVAL_MS_MAX = 10_000;

export interface ReaderOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly namespace: string;
  readonly writer: Pick<NumberedWriter, 'latest'>;
  readonly history: History;
  /** All readers, this one included. They may use different API servers. */
  readonly readers: readonly Pick<Reader, 'revision'>[];
  /** The reader's name in the history. */
  readonly name: string;
  /** @default 40 */
  readonly everyMs?: number;
  readonly pace?: Pace;
  /** Called for each entry of `stepsBack`. */
  readonly onStepBack?: () => void;
}

/** Reads the object that the writer is updating, alternating get and list, and records the answers in the history. */
export class Reader {
  /** Lists whose resourceVersion was lower than that of a list that any reader had got before they began. */
  readonly stepsBack: string[] = [];
  /** How many lists were answered. */
  lists = 0;
  readonly #options: ReaderOptions;
  readonly #stop = new AbortController();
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

  async #readAll(): Promise<void> {
    const { clock, writer, history, name, everyMs = INTERVAL_MS, pace = new Pace(clock, () => false) } = this.#options;
    for (let byList = false; ; byList = !byList) {
      await pace.pause(everyMs, INTERVAL_MS_MAX);
      if (this.#stop.signal.aborted) {
        return;
      }
      const { latest } = writer;
      if (latest === undefined) {
        continue;
      }
      const end = history.begin(name, latest.name, { kind: 'read' });
      const found = await withTimeout(clock, REQUEST_TIMEOUT_MS, (signal) => this.#read(latest.name, byList, signal));
      if (found !== 'no answer') {
        end(versionOf(found));
      }
    }
  }

  /** Errors are allowed during a fault; only wrong results count as violations. */
  async #read(name: string, byList: boolean, timeout: AbortSignal): Promise<ConfigMap | undefined | 'no answer'> {
    const { client, namespace, readers } = this.#options;
    const options = { namespace, signal: AbortSignal.any([this.#stop.signal, timeout]) };
    try {
      if (!byList) {
        return await client.get(resources.configmaps, name, options);
      }
      const earlier = readers.reduce((highest, { revision }) => (revision > highest ? revision : highest), 0n);
      const list = await client.list(resources.configmaps, { ...options, fieldSelector: `metadata.name=${name}` });
      this.lists += 1;
      const revision = BigInt(list.metadata?.resourceVersion ?? '0');
      if (revision < earlier) {
        this.stepsBack.push(`a list at ${revision} came after one at ${earlier}`);
        this.#options.onStepBack?.();
      }
      if (revision > this.#revision) {
        this.#revision = revision;
      }
      return list.items[0];
    } catch (error) {
      return isNotFound(error) ? undefined : 'no answer';
    }
  }
}
