import { type ConfigMap, isNotFound, resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { ABSENT, type History, versionOf } from './history.ts';
import { Pace } from './pace.ts';

/** The counter of one object: the highest value acknowledged, and the highest value sent. */
interface Numbers {
  acknowledged: number;
  asked: number;
  /** Times of the first and last acknowledgement. */
  fromMs: number;
  toMs: number;
}

/** The object being written. `numbers` is live and keeps changing. */
interface CurrentObject {
  readonly name: string;
  readonly numbers: Readonly<Pick<Numbers, 'acknowledged' | 'asked'>>;
}

/** A time range whose writes may be lost. */
export interface LostWriteWindow {
  readonly fromMs: number;
  readonly toMs: number;
  readonly revisionGoesBack?: boolean | undefined;
}

export interface WriterOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly namespace: string;
  readonly writers?: number;
  /** Delay between two writes of one writer. */
  readonly everyMs?: number;
  /** Records every request. With it, the first writer also sends each of its objects one stale update. */
  readonly history?: History | undefined;
  readonly pace?: Pace;
  /** @default 15000 */
  readonly timeoutMs?: number;
}

/** How often an object is updated before the next one is created. */
const UPDATES = 9;
const REQUEST_TIMEOUT_MS = 15_000;
const READ_RETRY_MS = 20;
/** The longest pauses of a load that has slowed down. The last writer's are short, so that an outage still shows. */
const LAST_PAUSE_MS_MAX = 500;
const PAUSE_MS_MAX = 20_000;
/** The first writer's objects have this label in two of three versions, so they enter and leave a selection. */
export const SELECTED = 'selected';

/**
 * Creates ConfigMaps and increments a counter in each. A failed write may or may not have been applied, so the object
 * is read back before the next write.
 */
export class NumberedWriter {
  /** How long each acknowledged write took, in the order of `acknowledgedMs`. */
  readonly tookMs: number[] = [];
  /** How long each failed write took, in the order of `failedMs`. */
  readonly failedAfterMs: number[] = [];
  readonly #options: Required<WriterOptions>;
  readonly #stop = new AbortController();
  readonly #objects = new Map<string, Numbers>();
  readonly #ackTimesMs: number[] = [];
  readonly #failTimesMs: number[] = [];
  readonly #failures = new Map<string, number>();
  readonly #problems: { readonly name: string; readonly text: string }[] = [];
  #latest: CurrentObject | undefined;
  #done: Promise<unknown> | undefined;

  constructor(options: WriterOptions) {
    this.#options = {
      writers: 3,
      everyMs: 80,
      timeoutMs: REQUEST_TIMEOUT_MS,
      history: undefined,
      pace: new Pace(options.clock, () => false),
      ...options,
    };
  }

  get acknowledged(): number {
    return this.#ackTimesMs.length;
  }

  /** The object of the last acknowledged write. */
  get latest(): CurrentObject | undefined {
    return this.#latest;
  }

  /** When writes were acknowledged, in order. */
  get acknowledgedMs(): readonly number[] {
    return this.#ackTimesMs;
  }

  /** When writes failed or timed out. */
  get failedMs(): readonly number[] {
    return this.#failTimesMs;
  }

  /** Error messages of failed writes, with their counts. */
  get failures(): ReadonlyMap<string, number> {
    return this.#failures;
  }

  start(): void {
    this.#done = Promise.all(Array.from({ length: this.#options.writers }, (_, writer) => this.#write(writer)));
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** The longest gap between acknowledged writes that overlaps this time range. */
  longestGapMs(fromMs: number, toMs: number): number {
    const gap = this.longestGap(fromMs, toMs);
    return gap.toMs - gap.fromMs;
  }

  longestGap(fromMs: number, toMs: number): { readonly fromMs: number; readonly toMs: number } {
    const times = this.#ackTimesMs;
    const first = times.findLastIndex((time) => time <= fromMs);
    let longest = { fromMs, toMs: fromMs };
    for (let i = Math.max(0, first); i < times.length; i++) {
      const at = times[i] ?? 0;
      const next = times[i + 1] ?? this.#options.clock.now();
      if (at >= toMs) {
        break;
      }
      if (next - at > longest.toMs - longest.fromMs) {
        longest = { fromMs: at, toMs: next };
      }
    }
    return longest;
  }

  /**
   * Reads all objects back.
   * @returns lost writes, and values that were never written
   */
  async problems(forgotten?: LostWriteWindow): Promise<readonly string[]> {
    const { client, namespace } = this.#options;
    const { items } = await client.list(resources.configmaps, { namespace });
    const present = new Map(items.map((item) => [item.metadata.name, item]));
    const found = [...this.#objects].flatMap(([name, { acknowledged, asked }]) => {
      const item = present.get(name);
      if (item === undefined) {
        return acknowledged >= 0 ? [{ name, text: `${name} was acknowledged and is not there` }] : [];
      }
      const number = numberOf(item);
      return number >= acknowledged && number <= asked
        ? []
        : [{ name, text: `${name} has ${number}, acknowledged was ${acknowledged}, asked for ${asked}` }];
    });
    return [...this.#problems, ...found]
      .filter(({ name }) => forgotten === undefined || !this.touches(name, forgotten))
      .map(({ text }) => text);
  }

  /** Whether the object was written in this time range. */
  touches(name: string, { fromMs, toMs }: LostWriteWindow): boolean {
    const numbers = this.#objects.get(name);
    return numbers !== undefined && numbers.fromMs <= toMs && numbers.toMs >= fromMs;
  }

  async #write(writer: number): Promise<void> {
    for (let count = 0; !this.#stop.signal.aborted; count++) {
      await this.#writeObject(`writer-${writer}-${count}`, writer);
    }
  }

  async #writeObject(name: string, writer: number): Promise<void> {
    const { everyMs, pace, history, writers } = this.#options;
    // Refusing a stale update takes a linearizable read, so it hangs without a quorum. If all writers sent them, a
    // partition could catch them all there, and none would find out whether writes are still acknowledged.
    const sendsStale = writer === 0 && history !== undefined;
    const numbers: Numbers = { acknowledged: -1, asked: -1, fromMs: Number.POSITIVE_INFINITY, toMs: 0 };
    this.#objects.set(name, numbers);
    let known: ConfigMap | undefined;
    let first: ConfigMap | undefined;
    while (!this.#stop.signal.aborted && numbers.acknowledged < UPDATES) {
      known = await this.#tryWrite(name, numbers, known);
      first ??= known;
      await pace.pause(everyMs, writer === writers - 1 ? LAST_PAUSE_MS_MAX : PAUSE_MS_MAX);
    }
    if (!sendsStale || first === undefined || this.#stop.signal.aborted) {
      return;
    }
    // This stale write must fail, and the history shows if it did not.
    await this.#send(name, first, numberOf(first) + 1).catch(() => undefined);
  }

  /** Creates the object, or updates it if it is still as `before`. */
  async #send(name: string, before: ConfigMap | undefined, number: number): Promise<ConfigMap> {
    const { client, clock, namespace, history, timeoutMs } = this.#options;
    const data = { number: String(number) };
    const isSelected = name.startsWith('writer-0-') && number % 3 !== 2;
    const labels = isSelected ? { [SELECTED]: '' } : {};
    const end = history?.begin('writer', name, { kind: 'write', number, ifRevision: versionOf(before).revision });
    let written: ConfigMap | undefined;
    try {
      written = await withTimeout(clock, timeoutMs, (signal) =>
        before === undefined
          ? client.create(resources.configmaps, { metadata: { name, labels }, data }, { namespace, signal })
          : client.update(
              resources.configmaps,
              { ...before, metadata: { ...before.metadata, labels }, data },
              { signal },
            ),
      );
      return written;
    } finally {
      end?.(written && versionOf(written));
    }
  }

  /**
   * Performs one write.
   * @returns the current object, or undefined if it does not exist
   */
  async #tryWrite(name: string, numbers: Numbers, before: ConfigMap | undefined): Promise<ConfigMap | undefined> {
    numbers.asked = numbers.acknowledged + 1;
    const sentMs = this.#options.clock.now();
    try {
      const written = await this.#send(name, before, before === undefined ? 0 : numbers.asked);
      this.#ackTimesMs.push(this.#options.clock.now());
      this.tookMs.push(this.#options.clock.now() - sentMs);
      this.#acknowledge(name, numbers, written);
      this.#latest = { name, numbers };
      return written;
    } catch (error) {
      const message = messageOf(error).replace(/writer-\d+-\d+/g, 'writer-…');
      this.#failTimesMs.push(this.#options.clock.now());
      this.failedAfterMs.push(this.#options.clock.now() - sentMs);
      this.#failures.set(message, (this.#failures.get(message) ?? 0) + 1);
      const found = await this.#read(name);
      if (found !== undefined) {
        this.#acknowledge(name, numbers, found);
      } else if (numbers.acknowledged >= 0 && !this.#stop.signal.aborted) {
        this.#problems.push({ name, text: `${name} was acknowledged and could not be found a moment later` });
      }
      return found;
    }
  }

  /** A value that was read counts as acknowledged, because a linearizable read must not be rolled back either. */
  #acknowledge(name: string, numbers: Numbers, object: ConfigMap): void {
    const number = numberOf(object);
    if (number < numbers.acknowledged) {
      this.#problems.push({ name, text: `${name} went from ${numbers.acknowledged} to ${number}` });
    }
    numbers.acknowledged = number;
    numbers.toMs = this.#options.clock.now();
    numbers.fromMs = Math.min(numbers.fromMs, numbers.toMs);
  }

  async #read(name: string): Promise<ConfigMap | undefined> {
    const { client, clock, namespace, history, timeoutMs } = this.#options;
    while (!this.#stop.signal.aborted) {
      const end = history?.begin('writer', name, { kind: 'read' });
      try {
        const found = await withTimeout(clock, timeoutMs, (signal) =>
          client.get(resources.configmaps, name, { namespace, signal }),
        );
        end?.(versionOf(found));
        return found;
      } catch (error) {
        if (isNotFound(error)) {
          end?.(ABSENT);
          return undefined;
        }
        await this.#options.pace.pause(READ_RETRY_MS, LAST_PAUSE_MS_MAX);
      }
    }
    return undefined;
  }
}

const numberOf = ({ data }: ConfigMap): number => Number(data?.['number'] ?? Number.NaN);
