import type { StoreWatch, WatchBatch } from '@wherry/store/client';

export interface Event {
  readonly kind: 'put' | 'delete';
  readonly key: string;
  readonly value: string;
  readonly revision: number;
}

/** A batch of watch events, which claims to be complete up to `revision`. */
export interface Batch {
  readonly revision: number;
  readonly events: readonly Event[];
  readonly atMs: number;
}

/** Records everything that one watch delivers. */
export class Watching {
  readonly name: string;
  /** The watch's start revision. */
  readonly from: number;
  readonly batches: Batch[] = [];
  readonly #watch: StoreWatch;
  readonly #done: Promise<void>;

  constructor(name: string, from: number, watch: StoreWatch) {
    this.name = name;
    this.from = from;
    this.#watch = watch;
    this.#done = this.#read();
  }

  get revision(): number {
    return this.batches.at(-1)?.revision ?? 0;
  }

  get events(): readonly Event[] {
    return this.batches.flatMap(({ events }) => events);
  }

  async stop(): Promise<void> {
    this.#watch.close();
    await this.#done;
  }

  async #read(): Promise<void> {
    for await (const batch of this.#watch) {
      this.batches.push(noted(batch));
    }
  }
}

export function noted({ revision, events }: Pick<WatchBatch, 'revision' | 'events'>): Batch {
  return {
    revision,
    events: events.map(({ kind, kv }) => ({
      kind,
      key: kv.key.toString(),
      value: kv.value.toString(),
      revision: kv.modRevision,
    })),
    atMs: performance.now(),
  };
}
