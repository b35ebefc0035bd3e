import { withOtherRevision } from './encoding.ts';
import { Entry } from './entry.ts';
import type { EventType, WatchEncoder } from './watch-encoder.ts';

interface Frame {
  readonly type: EventType;
  readonly encoder: string;
  readonly bytes: Buffer;
}

const NO_FRAMES: readonly Frame[] = [];

/** One change in a resource's history. */
export class ChangeEvent {
  readonly revision: number;
  /** Absent when the object was deleted. */
  readonly current: Entry | undefined;
  readonly previous: Entry | undefined;
  /** An array, because it has few elements and every watcher searches it. Undefined after `dropFrames`. */
  #frames: readonly Frame[] | undefined = NO_FRAMES;
  #tombstone: Entry | undefined;

  constructor(revision: number, current: Entry | undefined, previous: Entry | undefined) {
    this.revision = revision;
    this.current = current;
    this.previous = previous;
  }

  get entry(): Entry {
    const entry = this.current ?? this.previous;
    if (entry === undefined) {
      throw new Error(`Event at revision ${this.revision} has neither a present nor a former object`);
    }
    return entry;
  }

  /** The entries before and after the change, where they exist. */
  get entries(): readonly Entry[] {
    return [this.previous, this.current].filter((entry) => entry !== undefined);
  }

  /** The object's last state, with the revision of this event. */
  get tombstone(): Entry {
    this.#tombstone ??= this.#makeTombstone();
    return this.#tombstone;
  }

  #makeTombstone(): Entry {
    const last = this.previous ?? this.entry;
    const object = last.object();
    return new Entry(
      last,
      this.revision,
      unpooled(withOtherRevision(last.bytes, this.revision)),
      { ...object, metadata: { ...object.metadata, resourceVersion: String(this.revision) } },
      last.attributes,
    );
  }

  /** The entry that an event of this type carries. */
  entryFor(type: EventType): Entry {
    return type === 'DELETED' ? this.tombstone : this.entry;
  }

  /** The encoded watch event. Until `dropFrames` it is encoded once per type and encoder. */
  frame(type: EventType, encoder: WatchEncoder): Buffer {
    const shared = this.#frames?.find((frame) => frame.type === type && frame.encoder === encoder.name);
    if (shared !== undefined) {
      return shared.bytes;
    }
    const bytes = encoder.frame(type, this.entryFor(type));
    this.#frames &&= [...this.#frames, { type, encoder: encoder.name, bytes }];
    return bytes;
  }

  /** Frees the shared frames. A watcher that comes later encodes its own, as upstream's. */
  dropFrames(): void {
    this.#frames = undefined;
  }

  get sizeBytes(): number {
    return this.entry.bytes.length;
  }
}

/**
 * Copies a buffer out of Node's pool: a pooled buffer that lives for seconds pins its whole 64 KiB slab until a full
 * GC.
 */
function unpooled(bytes: Buffer): Buffer {
  if (bytes.length === bytes.buffer.byteLength) {
    return bytes;
  }
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}
