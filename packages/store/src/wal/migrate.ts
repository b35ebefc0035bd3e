// Reads the snapshot files of formats 1 and 2, which were written before 0.1. The next snapshot replaces such a file.
// The rest of a directory's migration is in `directory/migrate.ts`, which a simulation cannot import.
import type { ByteReader } from '@wherry/formats';
import { type Configuration, votersOnly } from '../raft/types.ts';
import { readConfiguration, readIds } from './configuration-codec.ts';
import { crc32c } from './crc32c.ts';

/** What differs between the formats of a snapshot file. */
export interface SnapshotFormat {
  readConfiguration(reader: ByteReader): Configuration;
  /** Computes the checksum of every chunk but the first. */
  readonly checksum: (bytes: Buffer) => number;
}

export const formerSnapshotFormats: ReadonlyMap<number, SnapshotFormat> = new Map<number, SnapshotFormat>([
  [1, { readConfiguration: (reader) => votersOnly(readIds(reader)), checksum: crc32c }],
  [2, { readConfiguration, checksum: crc32c }],
]);
