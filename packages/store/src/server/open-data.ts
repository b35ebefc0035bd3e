import { join } from 'node:path';
import { type Logger, systemClock, systemRandom } from '@wherry/daemon';
import { ETCD_SNAP, listed, MEMBER, readContents, SLABS } from '../directory/contents.ts';
import { waitForDirectory } from '../directory/data-lock.ts';
import { guardAgainstEtcd } from '../directory/etcd-guard.ts';
import { migrateClusterState, removeFormerSlabs } from '../directory/migrate.ts';
import { checkPermissions } from '../directory/permissions.ts';
import { createSnap, isPurged, keepsSnap } from '../directory/purge-mark.ts';
import type { ClusterFlags } from '../replica/identity.ts';
import { type Disk, isDiskFull } from '../wal/disk.ts';
import { openRealDisk } from '../wal/real-disk.ts';
import type { WalIdentity } from '../wal/recovery.ts';
import { RealSlabFiles } from '../wal/slab-files.ts';
import { withoutSync } from '../wal/without-sync.ts';
import type { MemberData, StorePlatform } from './platform.ts';

export interface DataParts extends Pick<StorePlatform, 'onFatal'> {
  readonly pid: number;
  readonly logger: Logger;
  /** This is set by --unsafe-no-fsync. */
  readonly skipsSync?: boolean;
}

/**
 * Locks a real data directory, and imports it if etcdutl made it. As etcd does, it waits while another process uses it.
 * @throws Error if it has data that cannot be served
 */
export async function openData(flags: ClusterFlags, parts: DataParts): Promise<MemberData> {
  const { dataDir, startsAsEtcd } = flags;
  const { pid, logger, onFatal, skipsSync } = parts;
  // Refuse a foreign directory before the lock adds anything to it.
  await readContents(dataDir, startsAsEtcd);
  const lockParts = { pid, logger, platform: process.platform, clock: systemClock, random: systemRandom };
  const unlock = await waitForDirectory(dataDir, lockParts);
  try {
    const { kind, unknown, leftByEtcd } = await readContents(dataDir, startsAsEtcd);
    const real = await openRealDisk(join(dataDir, MEMBER));
    await checkPermissions(dataDir, logger);
    await checkPermissions(real.path, logger);
    if (kind === 'etcd' || kind === 'imported') {
      const { importRestored, finishImport } = await import('../import/import.ts');
      if (kind === 'etcd') {
        await importRestored(real, flags, logger);
      } else {
        await finishImport(real);
      }
    }
    const isPurging = kind === 'own' && isPurged(real.path);
    await guardUnlessFull(real, startsAsEtcd === true && !isPurging, logger);
    if (leftByEtcd.some((name) => name !== join(MEMBER, ETCD_SNAP) || !keepsSnap(real.path))) {
      const fields = { dataDir, files: listed(leftByEtcd) };
      logger.warn(fields, 'etcd was started in this data directory; ignoring its empty files, which can be removed');
    }
    if (unknown.length > 0) {
      logger.warn({ dataDir, files: listed(unknown) }, 'ignoring unknown files');
    }
    await removeFormerSlabs(dataDir);
    const files = new RealSlabFiles(join(real.path, SLABS), logger, onFatal);
    const disk = skipsSync ? withoutSync(real) : real;
    const endPurge = isPurging ? () => guardUnlessFull(real, true, logger) : undefined;
    const migrateLog = (owner: WalIdentity) => migrateClusterState(flags, owner);
    return { disk, files, mayBlock: true, endPurge, migrateLog, close: () => files.close().then(unlock) };
  } catch (error) {
    await unlock();
    throw error;
  }
}

/** A member must start on a full disk, so that keys can be deleted. */
async function guardUnlessFull(disk: Disk, withSnap: boolean, logger: Logger): Promise<void> {
  try {
    await guardAgainstEtcd(disk);
    if (withSnap) {
      await createSnap(disk);
    }
  } catch (error) {
    if (!isDiskFull(error)) {
      throw error;
    }
    logger.warn({ err: error }, 'until the next start, nothing keeps etcd from starting empty in this data directory');
  }
}
