// Brings a data directory of an earlier release into today's form when it is opened.
//
// Each step removes something that holds no data, or appends one record to the log. So a start that is killed at any
// moment leaves a directory that the next start migrates to the same result.
import { lstat, readFile, readlink, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readProcess } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { bootstrapWithIds, type ClusterFlags, INITIAL_CLUSTER_TOKEN } from '../replica/identity.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import { ForeignData, type WalIdentity } from '../wal/recovery.ts';

/** Releases up to 0.3 kept their lock and their slabs beside `member`. */
export function isFormerName(name: string): boolean {
  return /^(LOCK(\.\d+\.stale)?|slabs)$/.test(name);
}

/**
 * Releases up to 0.3 wrote "<pid> <start time>" to LOCK, as a symlink or a file. On macOS some wrote no time.
 * @returns the holder's pid if it still runs; the lock then stays
 */
export async function removeFormerLock(
  dataDir: string,
  ownPid: number,
  platform: NodeJS.Platform,
): Promise<string | undefined> {
  const path = join(dataDir, 'LOCK');
  let text: string;
  try {
    text = (await lstat(path)).isSymbolicLink() ? await readlink(path) : await readFile(path, 'utf8');
  } catch (error) {
    if (hasCode(error, 'ENOENT')) {
      return undefined;
    }
    throw error;
  }
  const [, holder, startTime] = /^(\d+) (.*)$/.exec(text) ?? [];
  const running = holder === undefined || Number(holder) === ownPid ? undefined : readProcess(Number(holder), platform);
  if (running !== undefined && (startTime === running.startTime || startTime === '')) {
    return holder;
  }
  await rm(path, { force: true });
  return undefined;
}

/** Slabs are copies of values that the log and the snapshot have. The directory must be locked. */
export function removeFormerSlabs(dataDir: string): Promise<void> {
  return rm(join(dataDir, 'slabs'), { recursive: true, force: true });
}

/**
 * Before 0.1 a directory had no cluster state, and a member's ID was also a hash of its peer URL. `recoverMember`
 * appends the state that this returns to the log.
 * @param owner that of the log
 * @throws ForeignData if the flags do not give the owner's IDs
 */
export function migrateClusterState(flags: ClusterFlags, owner: WalIdentity): Bootstrap {
  for (const token of [flags.initialClusterToken ?? INITIAL_CLUSTER_TOKEN, INITIAL_CLUSTER_TOKEN]) {
    const bootstrap = bootstrapWithIds(flags, (member) => `${member.name} ${member.peerUrl} ${token}`);
    const { memberId, clusterId } = bootstrap.identity;
    if (owner.memberId === memberId && owner.clusterId === clusterId) {
      return bootstrap;
    }
  }
  throw new ForeignData(
    `Cannot use ${flags.dataDir}: it belongs to member ${owner.memberId.toString(16)} of cluster ` +
      `${owner.clusterId.toString(16)}, which these flags do not mean. It was made by an earlier version, for which a ` +
      'member was its address: start it once more with its former --name, --initial-cluster and --initial-cluster-token',
  );
}
