import { withOtherRevision } from './encoding.ts';
import { Entry } from './entry.ts';
import type { WatchForm } from './watch-encoder.ts';

export type EventType = 'ADDED' | 'MODIFIED' | 'DELETED';

/** One change in a resource's history. Frames are made once per form and shared by all watchers. */
export class ChangeEvent {
  readonly revision: number;
  /** Absent when the object was deleted. */
  readonly current: Entry | undefined;
  readonly previous: Entry | undefined;
  /** Few, and looked for by each watcher. */
  #frames: { readonly type: EventType; readonly form: string; readonly bytes: Buffer }[] | undefined;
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

  /** The object before and after the change, where there is one. */
  get entries(): readonly Entry[] {
    return [this.previous, this.current].filter((entry) => entry !== undefined);
  }

  /** The last state before the object left, under the revision at which it left. */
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

  /** What an event of that type shows. */
  shown(type: EventType): Entry {
    return type === 'DELETED' ? this.tombstone : this.entry;
  }

  /** A frame in the given form, made at most once. */
  frame(type: EventType, form: WatchForm): Buffer {
    this.#frames ??= [];
    for (const made of this.#frames) if (made.type === type && made.form === form.name) return made.bytes;
    const bytes = unpooled(form.frame(type, this.shown(type)));
    this.#frames.push({ type, form: form.name, bytes });
    return bytes;
  }

  /** Gives memory back; frames are made anew when someone still wants them. */
  dropFrames(): void {
    this.#frames = undefined;
    this.#tombstone = undefined;
  }

  get sizeBytes(): number {
    return this.entry.bytes.length;
  }
}

/** Small buffers are parts of a slab of 64 KiB. One that is kept even for seconds keeps all of that until a full collection. */
function unpooled(bytes: Buffer): Buffer {
  if (bytes.length === bytes.buffer.byteLength) return bytes;
  const own = Buffer.allocUnsafeSlow(bytes.length);
  own.set(bytes);
  return own;
}
