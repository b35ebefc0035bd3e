import { silentLogger } from '@wherry/daemon';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { range } from '../mvcc/range.ts';
import { isRefusal } from '../mvcc/refusal.ts';
import type { Entry, SnapshotMeta } from '../raft/types.ts';
import { applyCommand, decodeCommand } from '../replica/command.ts';
import { applyReconfiguration, checkReconfiguration, decodeReconfiguration } from '../replica/reconfiguration.ts';
import { recoverMember } from '../replica/recovery.ts';
import type { State } from '../replica/snapshots.ts';
import type { Disk, DiskFile } from '../wal/disk.ts';
import { LOG_END } from '../wal/log-end.ts';
import { ForeignData, isSegmentName, type WalIdentity } from '../wal/recovery.ts';
import { isSnapshotName } from '../wal/snapshot-file.ts';
import type { OperatorMachine } from './machine.ts';

/** The state in a data directory, with every log entry applied whether or not it was committed. */
export interface MemberData extends State {
  readonly identity: WalIdentity;
  /** Term and index of the last log entry. The member with the highest term, then index, has the newest data. */
  readonly term: number;
  readonly index: number;
}

/**
 * Reads a data directory without changing it, so its member may be running. Entries not known to be committed are
 * applied too: they may have been acknowledged, and no member is left to overwrite them.
 * @returns undefined if the directory has no data
 * @throws CorruptFile, ForeignData
 */
export async function readMemberData(
  machine: Pick<OperatorMachine, 'openDataDir'>,
  dataDir: string,
): Promise<MemberData | undefined> {
  const disk = await machine.openDataDir(dataDir);
  if (disk === undefined || !(await disk.list()).some(showsData)) {
    return undefined;
  }
  const reject = () => {
    throw new ForeignData(`Cannot use ${dataDir}: it has no cluster state; start its member once`);
  };
  const recovered = await recoverMember(readOnly(disk), reject, silentLogger);
  await recovered.wal.close();
  return applyWholeLog(recovered);
}

const showsData = (name: string): boolean => isSegmentName(name) || isSnapshotName(name) || name === LOG_END;

interface StateAndLog extends State {
  readonly identity: WalIdentity;
  readonly persisted: { readonly snapshot: Pick<SnapshotMeta, 'index' | 'term'>; readonly entries: readonly Entry[] };
}

/** Changes the recovered state, but not the disk. */
export function applyWholeLog({ identity, mvcc, cluster, persisted }: StateAndLog): MemberData {
  const state: State = { mvcc, cluster };
  const { snapshot, entries } = persisted;
  const unapplied = entries.filter(({ index }) => index > snapshot.index);
  for (const entry of unapplied) {
    replay(state, entry);
  }
  const { term, index } = unapplied.at(-1) ?? snapshot;
  return { ...state, identity, term, index };
}

export function countKeys(mvcc: Mvcc): number {
  const everything = range(mvcc, { key: '\0', rangeEnd: '\0', countOnly: true });
  return isRefusal(everything) ? 0 : everything.count;
}

function replay(state: State, entry: Entry): void {
  if (entry.kind === 'configuration') {
    const change = decodeReconfiguration(entry.data);
    if (checkReconfiguration(state.cluster, change) === undefined) {
      applyReconfiguration(state.cluster, change);
    }
  } else if (entry.data.length > 0) {
    applyCommand(state, decodeCommand(entry.data));
  }
}

/** Wraps a disk so that writes, such as the repair of a torn WAL tail, are discarded. */
function readOnly(disk: Disk): Disk {
  const discard = async () => undefined;
  const empty: DiskFile = {
    read: async () => Buffer.alloc(0),
    size: async () => 0,
    writeDurably: discard,
    write: discard,
    writeLazily: discard,
    sync: discard,
    truncate: discard,
    close: discard,
  };
  return {
    path: disk.path,
    list: () => disk.list(),
    read: (name) => disk.read(name),
    open: async (name) => {
      // Opening a missing file would create it.
      if (!(await disk.list()).includes(name)) {
        return empty;
      }
      const file = await disk.open(name);
      const { read, size, close } = file;
      return { ...empty, read, size, close };
    },
    rename: discard,
    remove: discard,
    syncDirectory: discard,
    freeBytes: () => disk.freeBytes(),
  };
}
