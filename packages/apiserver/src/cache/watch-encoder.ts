import type { Status } from '@wherry/api';
import type { Entry } from './entry.ts';

export type EventType = 'ADDED' | 'MODIFIED' | 'DELETED';

/** Encodes the events of a watch for one combination of media type, form (object, Table, metadata) and API version. */
export interface WatchEncoder {
  /** The cache key of its frames: encoders with the same name produce the same bytes. */
  readonly name: string;
  readonly contentType: string;
  /** The encoder for all events after the first, if it differs. */
  readonly after?: WatchEncoder;
  /** Returns a promise if the entry must be converted before it can be encoded. */
  prepare?(entry: Entry): Promise<void> | undefined;
  /** @throws when the stored object is corrupt */
  frame(type: EventType, entry: Entry): Buffer;
  bookmark(revision: number, initialEventsEnd: boolean): Buffer;
  error(status: Status): Buffer;
}
