// Decides from the names in a data directory whether a member may start in it.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '@wherry/formats';
import { WAYS_OUT } from '../wal/disk.ts';
import { LOG_END } from '../wal/log-end.ts';
import { ForeignData, isSegmentName } from '../wal/recovery.ts';
import { isSnapshotName, isTemporaryName } from '../wal/snapshot-file.ts';
import { ETCD_GUARD, isGuarded, isWithoutData } from './etcd-guard.ts';
import { isFormerName } from './migrate.ts';

/** As in etcd, this folder has all of a member's files. Without it the data directory is empty, as etcdutl requires. */
export const MEMBER = 'member';
/** As in etcd, this folder is beside `member`, and has the certificates of --auto-tls. */
export const FIXTURES = 'fixtures';
export const SLABS = 'slabs';
/** Exists in `member` from the start of an import to its end. */
export const IMPORT = 'etcd-import';
export const ETCD_SNAP = 'snap';
export const ETCD_WAL = 'wal';
/** The first group is the holder's pid. */
export const lockName = /^lock-(\d+)-[0-9a-f]+$/;

const ETCD_WAL_DRAFT = 'wal.tmp';
const LOST_AND_FOUND = 'lost+found';
const NAMES_SHOWN_MAX = 5;

/** The directory has other files of a member, but no segment. */
export class LogIsMissing extends ForeignData {}

export interface Contents {
  /** `imported`: an import has written all data, but has not removed etcd's files yet. */
  readonly kind: 'empty' | 'own' | 'etcd' | 'imported';
  /** Paths within the data directory that the store neither reads nor changes. */
  readonly unknown: readonly string[];
  /** The paths that etcd has created before it refused the directory. They hold no data. */
  readonly leftByEtcd: readonly string[];
}

/**
 * Changes nothing. A missing directory is empty.
 * @param ignoresOthers as etcd does, start empty beside other files than `member`, such as `member.bak`
 * @throws ForeignData if a member that started here could hide data
 */
export async function readContents(dataDir: string, ignoresOthers = false): Promise<Contents> {
  const outer = await listWithoutSystemFiles(dataDir);
  const inMember = await listWithoutSystemFiles(join(dataDir, MEMBER));
  const leftByEtcd = await namesLeftByEtcd(join(dataDir, MEMBER), inMember);
  const inner = inMember.filter((name) => !leftByEtcd.includes(name));
  const unknown = [
    ...outer.filter((name) => name !== MEMBER && name !== FIXTURES && !isFormerName(name)),
    ...inner.filter((name) => !isKnownInMember(name)).map((name) => join(MEMBER, name)),
  ];
  const kind = kindOfMember(dataDir, inner);
  const isIgnored = ignoresOthers && inner.every(isKnownInMember);
  if (kind === 'empty' && unknown.length > 0 && !isIgnored) {
    throw refusal(
      dataDir,
      `it has no data of this store or of etcd in "${MEMBER}", but it has ${listed(unknown)}. ` +
        'Correct --data-dir, or empty the directory to start a new store',
    );
  }
  return { kind, unknown, leftByEtcd: leftByEtcd.map((name) => join(MEMBER, name)) };
}

/** Without the guard etcd may have served, so that its WAL may have writes that its database lacks. */
async function namesLeftByEtcd(member: string, names: readonly string[]): Promise<readonly string[]> {
  const isRefused = names.includes(ETCD_SNAP) && (await isGuarded(member));
  if (!isRefused || !(await isWithoutData(join(member, ETCD_SNAP)))) {
    return [];
  }
  return names.filter((name) => [ETCD_SNAP, ETCD_WAL, ETCD_WAL_DRAFT].includes(name));
}

function kindOfMember(dataDir: string, names: readonly string[]): Contents['kind'] {
  const hasLog = names.some(isSegmentName);
  if (names.includes(IMPORT)) {
    return hasLog && !names.includes(ETCD_SNAP) ? 'imported' : 'etcd';
  }
  if (names.includes(ETCD_SNAP) || names.includes(ETCD_WAL)) {
    if (!hasLog && !names.some(isSnapshotName)) {
      return 'etcd';
    }
    throw refusal(
      dataDir,
      `"${MEMBER}" has both etcd's data (snap, wal) and this store's (*.snap, *.wal). Move away the one that you do not want`,
    );
  }
  if (hasLog) {
    return 'own';
  }
  // A first start that was killed leaves new.tmp. All other files are written after the log.
  const remains = names.filter((name) => isOwnFile(name) && name !== 'new.tmp');
  if (remains.length === 0) {
    return 'empty';
  }
  throw new LogIsMissing(
    `Cannot use ${dataDir}: the log is missing in "${MEMBER}", which has no *.wal but still has ${listed(remains)}. ` +
      `Nothing was changed: ${WAYS_OUT}`,
  );
}

/** Whether the store writes a file of this name to its `Disk`. */
export function isOwnFile(name: string): boolean {
  return (
    isSegmentName(name) || isSnapshotName(name) || [LOG_END, 'database-size'].includes(name) || isTemporaryName(name)
  );
}

function isKnownInMember(name: string): boolean {
  return isOwnFile(name) || lockName.test(name) || [SLABS, IMPORT, ETCD_GUARD, ETCD_SNAP, ETCD_WAL].includes(name);
}

export function refusal(dataDir: string, problem: string): ForeignData {
  return new ForeignData(`Cannot use ${dataDir}: ${problem}. Nothing was changed`);
}

export function listed(names: readonly string[]): string {
  const shown = names.slice(0, NAMES_SHOWN_MAX).map((name) => JSON.stringify(name));
  return shown.join(', ') + (names.length > shown.length ? ` and ${names.length - shown.length} more` : '');
}

/** The sorted names in a directory, without those that mkfs and the Finder make. None if it is missing. */
export async function listWithoutSystemFiles(path: string): Promise<readonly string[]> {
  const names = await listUnless(path, 'ENOENT');
  // fsck may have moved the data there. Usually only root can look.
  const hasRecovered =
    names.includes(LOST_AND_FOUND) && (await listUnless(join(path, LOST_AND_FOUND), 'EACCES')).length > 0;
  return names.filter((name) => name !== '.DS_Store' && (name !== LOST_AND_FOUND || hasRecovered)).sort();
}

async function listUnless(path: string, code: string): Promise<readonly string[]> {
  try {
    return await readdir(path);
  } catch (error) {
    if (hasCode(error, code)) {
      return [];
    }
    throw error;
  }
}
