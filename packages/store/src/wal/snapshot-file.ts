import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import type { LogIndex, SnapshotMeta, Term } from '../raft/types.ts';
import { crc32 } from './checksums.ts';
import { readConfiguration, writeConfiguration } from './configuration-codec.ts';
import { crc32c } from './crc32c.ts';
import { corruptSnapshot, type Disk, type DiskFile } from './disk.ts';
import { formerSnapshotFormats, type SnapshotFormat } from './migrate.ts';
import { ForeignData, type WalIdentity } from './recovery.ts';

const FORMAT_VERSION = 3;
/** zlib's native CRC32 saves about a second per GiB, compared with CRC32C. */
const FORMAT: SnapshotFormat = { readConfiguration, checksum: crc32 };
/** A chunk's header holds its length and its checksum. */
export const CHUNK_HEADER_BYTES = 8;
export const CHUNK_BYTES_MAX = 64 << 20;
/** Bytes written between syncs. A larger backlog in the page cache would delay the WAL's syncs. */
const UNSYNCED_BYTES_MAX = 32 << 20;

export function snapshotName(index: LogIndex): string {
  return `${index.toString(16).padStart(16, '0')}.snap`;
}

export function isSnapshotName(name: string): boolean {
  return /^[0-9a-f]{16}\.snap$/.test(name);
}

/** Whether it is one of the store's own temporary files. */
export function isTemporaryName(name: string): boolean {
  return /^(new|spare|snapshot|received|database-size)\.tmp$/.test(name);
}

/**
 * Writes a snapshot to a temporary file and renames it once it is durable. A chunk is u32 length, u32 checksum, bytes.
 * The first chunk holds the metadata, and an empty chunk ends the file.
 */
export class SnapshotWriter {
  readonly #disk: Disk;
  readonly #meta: SnapshotMeta;
  readonly #identity: WalIdentity;
  readonly #temporary: string;
  /** Reused for every chunk, so writes must not overlap. */
  readonly #framed = new ByteWriter();
  #file: DiskFile | undefined;
  #position = 0;
  #synced = 0;

  constructor(disk: Disk, identity: WalIdentity, meta: SnapshotMeta, temporary = 'snapshot.tmp') {
    this.#disk = disk;
    this.#meta = meta;
    this.#identity = identity;
    this.#temporary = temporary;
  }

  async write(chunk: Buffer): Promise<void> {
    const file = this.#file ?? (await this.#begin());
    await this.#append(file, chunk, crc32(chunk));
    if (this.#position - this.#synced < UNSYNCED_BYTES_MAX) {
      return;
    }
    await file.sync();
    this.#synced = this.#position;
  }

  /** Publishes the snapshot. The caller removes older ones when it no longer needs them. */
  async finish(): Promise<void> {
    const file = this.#file ?? (await this.#begin());
    await this.#append(file, Buffer.alloc(0), 0);
    await file.sync();
    await file.close();
    await this.#disk.rename(this.#temporary, snapshotName(this.#meta.index));
    await this.#disk.syncDirectory();
  }

  async abandon(): Promise<void> {
    if (this.#file === undefined) {
      return;
    }
    await this.#file.close();
    await this.#disk.remove(this.#temporary);
  }

  async #begin(): Promise<DiskFile> {
    const file = await this.#disk.open(this.#temporary);
    this.#file = file;
    await file.truncate(0);
    const meta = encodeMeta(this.#identity, this.#meta);
    // The first chunk holds the format version, so its checksum is CRC32C in every version.
    await this.#append(file, meta, crc32c(meta));
    return file;
  }

  async #append(file: DiskFile, chunk: Buffer, checksum: number): Promise<void> {
    const framed = this.#framed;
    framed.restart();
    framed.u32(chunk.length);
    framed.u32(checksum);
    framed.bytes(chunk);
    await file.write(framed.finish(), this.#position);
    this.#position += framed.length;
  }
}

/** Removes all snapshots but the newest. */
export async function removeOldSnapshots(disk: Disk): Promise<void> {
  const names = await snapshotNames(disk);
  for (const name of names.slice(0, -1)) {
    await disk.remove(name);
  }
}

/** Removes the leftovers of interrupted writes. */
export async function removeTemporaryFiles(disk: Disk): Promise<void> {
  for (const name of await disk.list()) {
    if (isTemporaryName(name)) {
      await disk.remove(name);
    }
  }
}

/** Returns the names of the snapshots, the oldest first. */
export async function snapshotNames(disk: Disk): Promise<string[]> {
  return (await disk.list()).filter(isSnapshotName).sort();
}

function encodeMeta(identity: WalIdentity, meta: SnapshotMeta): Buffer {
  const writer = new ByteWriter();
  writer.varint(FORMAT_VERSION);
  writer.varint(identity.clusterId);
  writer.varint(meta.index);
  writer.varint(meta.term);
  writeConfiguration(writer, meta.configuration);
  return writer.finish();
}

/**
 * Reads a snapshot's first chunk.
 * @throws CorruptFile
 * @throws ForeignData
 */
export function decodeMeta(
  path: string,
  bytes: Buffer,
  identity: Pick<WalIdentity, 'clusterId'> | undefined,
): { readonly meta: SnapshotMeta; readonly checksum: SnapshotFormat['checksum'] } {
  try {
    const reader = new ByteReader(bytes);
    const version = reader.varint();
    const format = version === FORMAT_VERSION ? FORMAT : formerSnapshotFormats.get(version);
    if (format === undefined) {
      throw new ForeignData(`Cannot read ${path}: format version ${version}, this program knows ${FORMAT_VERSION}`);
    }
    const clusterId = reader.varint();
    if (identity !== undefined && clusterId !== identity.clusterId) {
      throw new ForeignData(
        `Cannot use ${path}: it belongs to cluster ${clusterId.toString(16)}, not ${identity.clusterId.toString(16)}`,
      );
    }
    const index = reader.varint() as LogIndex;
    const term = reader.varint() as Term;
    const configuration = format.readConfiguration(reader);
    return { meta: { index, term, configuration }, checksum: format.checksum };
  } catch (error) {
    if (error instanceof MalformedBytes) {
      throw corruptSnapshot(path, CHUNK_HEADER_BYTES, error.message);
    }
    throw error;
  }
}
