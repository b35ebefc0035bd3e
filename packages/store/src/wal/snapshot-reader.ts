import type { SnapshotMeta } from '../raft/types.ts';
import { crc32c } from './crc32c.ts';
import { type CorruptFile, corruptSnapshot, type Disk, type DiskFile } from './disk.ts';
import type { WalIdentity } from './recovery.ts';
import { CHUNK_BYTES_MAX, CHUNK_HEADER_BYTES, decodeMeta, snapshotNames } from './snapshot-file.ts';

type Checksum = (bytes: Buffer) => number;

/** Reads a snapshot file one chunk at a time, in bounded memory. */
export class SnapshotReader implements AsyncIterable<Buffer> {
  readonly meta: SnapshotMeta;
  readonly #chunks: ChunkReader;
  readonly #checksum: Checksum;

  /**
   * Opens the directory's newest snapshot, if any. Until closed it stays readable, even if a newer one replaces it.
   * @throws CorruptFile
   * @throws ForeignData
   */
  static async openNewest(
    disk: Disk,
    identity: Pick<WalIdentity, 'clusterId'> | undefined,
  ): Promise<SnapshotReader | undefined> {
    const newest = (await snapshotNames(disk)).at(-1);
    if (newest === undefined) {
      return undefined;
    }
    const path = `${disk.path}/${newest}`;
    const file = await disk.open(newest);
    try {
      const chunks = new ChunkReader(file, await file.size(), path);
      const first = await chunks.next(crc32c);
      if (first === undefined) {
        throw corruptSnapshot(path, 0, 'it is empty');
      }
      const { meta, checksum } = decodeMeta(path, first, identity);
      return new SnapshotReader(meta, chunks, checksum);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  private constructor(meta: SnapshotMeta, chunks: ChunkReader, checksum: Checksum) {
    this.meta = meta;
    this.#chunks = chunks;
    this.#checksum = checksum;
  }

  /**
   * Yields the chunks; iterate once.
   * @throws CorruptFile if the file is damaged or truncated
   */
  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer> {
    for (;;) {
      const chunk = await this.#chunks.next(this.#checksum);
      if (chunk === undefined) {
        return;
      }
      yield chunk;
    }
  }

  async close(): Promise<void> {
    await this.#chunks.file.close();
  }
}

interface ReadChunk {
  readonly offset: number;
  readonly checksum: number;
  readonly chunk: Buffer;
  /** The next chunk's header, read together with this chunk to halve the number of reads. */
  readonly nextHeader: Buffer;
}

class ChunkReader {
  readonly file: DiskFile;
  readonly #sizeBytes: number;
  readonly #path: string;
  /** Read-ahead, so that disk reads overlap with decoding. */
  #ahead: Promise<ReadChunk> | undefined;

  constructor(file: DiskFile, sizeBytes: number, path: string) {
    this.file = file;
    this.#sizeBytes = sizeBytes;
    this.#path = path;
  }

  /**
   * Undefined at the end marker, which must be the end of the file.
   * @throws CorruptFile
   */
  async next(checksum: Checksum): Promise<Buffer | undefined> {
    const reading = this.#ahead ?? this.#read(0, await this.file.read(0, CHUNK_HEADER_BYTES));
    const { offset, checksum: expected, chunk, nextHeader } = await reading;
    if (checksum(chunk) !== expected) {
      throw this.#corrupt(offset, 'checksum mismatch');
    }
    const end = offset + CHUNK_HEADER_BYTES + chunk.length;
    if (chunk.length === 0) {
      if (end !== this.#sizeBytes) {
        throw this.#corrupt(end, 'bytes after the end');
      }
      return undefined;
    }
    this.#ahead = this.#read(end, nextHeader);
    // The next call reports a failure; until then it must not count as an unhandled rejection.
    this.#ahead.catch(() => undefined);
    return chunk;
  }

  async #read(offset: number, header: Buffer): Promise<ReadChunk> {
    if (header.length < CHUNK_HEADER_BYTES) {
      throw this.#corrupt(offset, 'the end is missing');
    }
    const size = header.readUInt32BE(0);
    const start = offset + CHUNK_HEADER_BYTES;
    if (size > CHUNK_BYTES_MAX || start + size > this.#sizeBytes) {
      throw this.#corrupt(offset, `chunk length ${size} leads past the end`);
    }
    const bytes = await this.file.read(start, size + CHUNK_HEADER_BYTES);
    const chunk = bytes.subarray(0, size);
    return { offset, checksum: header.readUInt32BE(4), chunk, nextHeader: bytes.subarray(size) };
  }

  #corrupt(offset: number, problem: string): CorruptFile {
    return corruptSnapshot(this.#path, offset, problem);
  }
}
