import { type Attributes, Entry } from './entry.ts';
import { ChangeEvent } from './event.ts';

type EntryHead = readonly [
  key: string,
  namespace: string,
  name: string,
  revision: number,
  attributes: Attributes,
  isOutdated: boolean,
  sizeBytes: number,
];
/** The entries are indexes into `Head.entries`, or -1. */
type EventHead = readonly [revision: number, current: number, previous: number];

interface Head {
  readonly entries: readonly EntryHead[];
  readonly events: readonly EventHead[];
}

export interface Compression {
  compress(bytes: Buffer): Buffer;
  decompress(bytes: Buffer): Buffer;
}

/**
 * Consecutive events of a history, compressed. Old events are rarely read, and the objects of one resource are much
 * alike, so they shrink to a few per cent. The format is a `Head` as JSON, followed by the bytes of its entries.
 */
export class PackedEvents {
  readonly #compression: Compression;
  readonly #compressed: Buffer;
  readonly #headBytes: number;
  #unpacked: WeakRef<readonly ChangeEvent[]> | undefined;

  constructor(events: readonly ChangeEvent[], compression: Compression) {
    this.#compression = compression;
    const entries = [...new Set(events.flatMap((event) => event.entries))];
    const indexes = new Map<Entry | undefined, number>(entries.map((entry, index) => [entry, index]));
    const head: Head = {
      entries: entries.map(({ key, namespace, name, revision, attributes, isOutdated, bytes }) => {
        return [key, namespace, name, revision, attributes, isOutdated, bytes.length];
      }),
      events: events.map(({ revision, current, previous }) => {
        return [revision, indexes.get(current) ?? -1, indexes.get(previous) ?? -1];
      }),
    };
    const text = Buffer.from(JSON.stringify(head));
    this.#headBytes = text.length;
    this.#compressed = compression.compress(Buffer.concat([text, ...entries.map(({ bytes }) => bytes)]));
  }

  /** The events. Watchers that read them at the same time share them. */
  unpacked(): readonly ChangeEvent[] {
    let events = this.#unpacked?.deref();
    if (events === undefined) {
      events = this.#unpack();
      this.#unpacked = new WeakRef(events);
    }
    return events;
  }

  #unpack(): readonly ChangeEvent[] {
    const all = this.#compression.decompress(this.#compressed);
    let end = this.#headBytes;
    const head: Head = JSON.parse(all.toString('utf8', 0, end));
    const entries = head.entries.map(([key, namespace, name, revision, attributes, isOutdated, sizeBytes]) => {
      end += sizeBytes;
      const bytes = all.subarray(end - sizeBytes, end);
      return new Entry({ key, namespace, name }, revision, bytes, undefined, attributes, isOutdated);
    });
    return head.events.map(([revision, current, previous]) => {
      return new ChangeEvent(revision, entries[current], entries[previous]);
    });
  }
}
