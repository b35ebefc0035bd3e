import { ByteWriter } from '@wherry/formats';
import type { Mvcc } from '../../mvcc/mvcc.ts';
import { checkRevision } from '../../mvcc/range.ts';
import type { Refusal } from '../../mvcc/refusal.ts';
import { RevisionWalk } from '../../mvcc/revision-walk.ts';
import type { VersionRow } from '../../mvcc/rows.ts';
import { NO_VERSION } from '../../mvcc/version-table.ts';
import { crc32c } from '../../wal/crc32c.ts';
import { KEY_BUCKET, keyOf, storedForm } from './etcd-layout.ts';

const COLLECT_PER_SLICE = 2000;
const HASHED_BYTES_PER_SLICE = 256 << 10;

export interface KvHash {
  readonly hash: number;
  /** -1 if nothing was compacted, as in etcd. */
  readonly compactRevision: number;
  readonly hashRevision: number;
}

/**
 * etcd's HashKV: CRC32C over all versions up to a revision, in the backend's encoding and order. It equals etcd's value
 * for the same history and compaction. Upstream: etcd, server/storage/mvcc/hash.go.
 * @param revision 0 for the current revision
 * @param yieldToLoop called between steps
 */
export async function hashKv(
  mvcc: Mvcc,
  revision: number,
  yieldToLoop: () => Promise<void>,
): Promise<KvHash | Refusal> {
  const upTo = revision > 0 ? revision : mvcc.revision;
  const refusal = checkRevision(mvcc, revision);
  if (refusal !== undefined) {
    return refusal;
  }
  // Block pruning: `survivors` needs complete version chains.
  const release = mvcc.hold();
  try {
    using walk = new RevisionWalk(mvcc);
    while (!walk.collect(COLLECT_PER_SLICE)) {
      await yieldToLoop();
    }
    const old = await survivors(mvcc, walk, upTo, yieldToLoop);
    const hash = await hashVersions(mvcc, walk, upTo, old, yieldToLoop);
    return { hash, compactRevision: walk.compactRevision === 0 ? -1 : walk.compactRevision, hashRevision: upTo };
  } finally {
    release();
  }
}

/**
 * Selects the versions at or below the compacted revision that etcd hashes: those still current at `upTo`. If no key
 * exists at `upTo`, etcd hashes everything that compaction left.
 */
async function survivors(
  mvcc: Mvcc,
  walk: RevisionWalk,
  upTo: number,
  yieldToLoop: () => Promise<void>,
): Promise<(row: VersionRow) => boolean> {
  const { versions } = mvcc;
  const atRevision = (row: VersionRow) => mvcc.versionAt(versions.key(row), upTo);
  let seen = 0;
  for (const row of walk.rows()) {
    if (++seen % COLLECT_PER_SLICE === 0) {
      await yieldToLoop();
    }
    if (versions.modRevision(row) > upTo) {
      break;
    }
    if (atRevision(row) !== NO_VERSION) {
      return (version) => atRevision(version) === version;
    }
  }
  return (version) => !versions.isDeleted(version);
}

async function hashVersions(
  mvcc: Mvcc,
  walk: RevisionWalk,
  upTo: number,
  survives: (row: VersionRow) => boolean,
  yieldToLoop: () => Promise<void>,
): Promise<number> {
  let hash = crc32c(Buffer.from(KEY_BUCKET));
  const buffer = new ByteWriter();
  let bytes = 0;
  for (const row of walk.rows()) {
    const modRevision = mvcc.versions.modRevision(row);
    if (modRevision > upTo) {
      break;
    }
    if (modRevision <= walk.compactRevision && !survives(row)) {
      continue;
    }
    const version = mvcc.read(row);
    buffer.restart();
    const value = storedForm(version, buffer);
    hash = crc32c(keyOf(version), undefined, undefined, hash);
    hash = crc32c(value, undefined, undefined, hash);
    bytes += value.length + 100;
    if (bytes < HASHED_BYTES_PER_SLICE) {
      continue;
    }
    bytes = 0;
    await yieldToLoop();
  }
  return hash;
}
