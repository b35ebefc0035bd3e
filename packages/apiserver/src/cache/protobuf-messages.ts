import { encodableMessage, encodeMessage } from '../codecs/protobuf/encode.ts';
import type { CachedMessage, Entry } from './entry.ts';

/** Limit on all cached messages together, enough for about 40,000 Pods. */
const PROTOBUF_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Caches the protobuf encoding of entries for all watchers and lists. Entries are encoded on first use, so a cluster
 * whose clients use JSON pays nothing.
 */
export class ProtobufMessages {
  /** The oldest message comes first. The set holds no references to entries, so it does not keep them alive. */
  readonly #cached = new Set<CachedMessage>();
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(bytesMax = PROTOBUF_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  get sizeBytes(): number {
    return this.#bytes;
  }

  /**
   * The message of an entry in its storage version.
   * @throws EncodeError, NotEncodable
   */
  of(entry: Entry): Buffer {
    return entry.protobuf?.bytes ?? this.#encode(entry);
  }

  /** The message's length; undefined until the entry has been encoded. */
  sizeOf(entry: Entry): number | undefined {
    return entry.protobuf?.size;
  }

  /** Evicts the message of an entry that has been replaced or deleted. */
  forget(entry: Entry): void {
    if (entry.protobuf !== undefined) {
      this.#evict(entry.protobuf);
    }
  }

  #encode(entry: Entry): Buffer {
    const { kind = '', apiVersion = '' } = entry.object();
    const bytes = encodeMessage(encodableMessage(apiVersion, kind), entry.object());
    const cached: CachedMessage = entry.protobuf ?? { size: bytes.length, bytes };
    cached.bytes = bytes;
    entry.protobuf = cached;
    this.#cached.add(cached);
    this.#bytes += bytes.length;
    for (const oldest of this.#cached) {
      if (this.#bytes <= this.#bytesMax) {
        break;
      }
      this.#evict(oldest);
    }
    return bytes;
  }

  #evict(cached: CachedMessage): void {
    if (this.#cached.delete(cached)) {
      this.#bytes -= cached.size;
      cached.bytes = undefined;
    }
  }
}
