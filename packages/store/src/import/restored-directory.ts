// Reads a data directory that `etcdutl snapshot restore` made, without changing it.
import { join } from 'node:path';
import { ETCD_SNAP, ETCD_WAL, listed, listWithoutSystemFiles, MEMBER, refusal } from '../directory/contents.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { BackupFile, withPathInErrors } from '../operator/backup-file.ts';
import { nodeMachine } from '../operator/node-machine.ts';
import { ClusterState, type Member } from '../replica/cluster-state.ts';
import { bootstrapFromFlags, type ClusterFlags, INITIAL_CLUSTER_TOKEN, isValidUrl } from '../replica/identity.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import { type RestoredCluster, readRestoredWal } from './etcd-wal.ts';

const FIRST_SEGMENT = '0000000000000000-0000000000000000.wal';
/** A restore writes some 150 bytes for each member, to a segment of 64 MB. */
const WAL_START_BYTES = 64 << 10;
/** The group is the snapshot's index. */
const snapshotName = /^[0-9a-f]{16}-([0-9a-f]{16})\.snap$/;

const problems = {
  used:
    'etcd has run in it, so its WAL may have writes that member/snap/db lacks. Start etcd on it, run ' +
    '"etcdctl snapshot save", and restore that file to an empty directory',
  unfinished:
    'it has only a part of what "etcdutl snapshot restore" writes. Restore the backup again, to an empty directory',
  auth:
    "etcd's authentication is enabled in it, and this store has no users. To give every client with a certificate " +
    'full access, restore the backup with "wherry store snapshot restore"',
} as const;

export interface RestoredDirectory extends Bootstrap {
  readonly mvcc: Mvcc;
}

/** @throws Error if the directory is damaged, or is not as a restore left it */
export async function readRestoredDirectory(flags: ClusterFlags): Promise<RestoredDirectory> {
  const { dataDir } = flags;
  const restored = await readWal(join(dataDir, MEMBER, ETCD_WAL));
  if (typeof restored === 'string') {
    throw refusal(dataDir, problems[restored]);
  }
  const folder = join(dataDir, MEMBER, ETCD_SNAP);
  const names = await listWithoutSystemFiles(folder);
  const snapshot = names.find((name) => snapshotName.test(name));
  if (snapshot === undefined || !names.includes('db')) {
    throw refusal(dataDir, problems.unfinished);
  }
  // etcdutl has verified the checksum, and cut it off.
  await using database = await BackupFile.open(nodeMachine, join(folder, 'db'), true);
  const { consistentIndex, isAuthEnabled, alarms } = await database.serverState();
  const snapshotIndex = Number.parseInt(snapshotName.exec(snapshot)?.[1] ?? '', 16);
  // With --wal-dir the WAL is elsewhere. etcd never leads in term 1, which is the term of a restore.
  const isAsRestored = Number.parseInt(snapshot, 16) === 1 && consistentIndex === snapshotIndex;
  if (restored === undefined && !isAsRestored) {
    throw refusal(dataDir, problems.used);
  }
  if (isAuthEnabled) {
    throw refusal(dataDir, problems.auth);
  }
  const others = names.filter((name) => name !== 'db' && name !== snapshot);
  if (others.length > 0) {
    throw refusal(dataDir, `member/snap has ${listed(others)}, which etcdutl did not write`);
  }
  // Without a WAL, etcd too takes the members from its flags.
  const bootstrap = restored === undefined ? bootstrapFromFlags(flags) : bootstrapFromWal(flags, restored);
  for (const alarm of alarms) {
    bootstrap.cluster.raise(alarm);
  }
  return { ...bootstrap, mvcc: await database.restore(0) };
}

/** @returns undefined if there is no WAL */
async function readWal(folder: string): Promise<ReturnType<typeof readRestoredWal> | undefined> {
  const names = await listWithoutSystemFiles(folder);
  if (names.length === 0) {
    return undefined;
  }
  if (names.some((name) => name !== FIRST_SEGMENT)) {
    return 'used';
  }
  const path = join(folder, FIRST_SEGMENT);
  const file = await nodeMachine.openFile(path);
  try {
    return await withPathInErrors(path, async () => readRestoredWal(await file.read(0, WAL_START_BYTES)));
  } finally {
    await file.close();
  }
}

/** As in etcd, the restore has decided who the members are, and this one takes the name in its flags. */
function bootstrapFromWal(flags: ClusterFlags, { identity, members }: RestoredCluster): Bootstrap {
  const own = members.find(({ id }) => id === identity.memberId);
  if (own === undefined) {
    throw refusal(flags.dataDir, problems.unfinished);
  }
  if (members.some((member) => member !== own && member.name === flags.name)) {
    throw refusal(flags.dataDir, `etcdutl restored it for member "${own.name}", but --name says "${flags.name}"`);
  }
  const named = members.map((member) => (member === own ? { ...own, name: flags.name } : member));
  const reachable = named.map((member) => withUsableUrls(flags, member));
  // The restore's token is only hashed into the IDs.
  return { identity, cluster: new ClusterState(flags.initialClusterToken ?? INITIAL_CLUSTER_TOKEN, reachable) };
}

/** etcdutl's default is http://localhost:2380, and members connect only with TLS. */
function withUsableUrls({ dataDir, initialCluster }: ClusterFlags, member: Member): Member {
  const usable = member.peerUrls.filter(isValidUrl);
  if (usable.length > 0) {
    return { ...member, peerUrls: usable };
  }
  const given = initialCluster.find(({ name }) => name === member.name);
  if (given !== undefined) {
    return { ...member, peerUrls: [given.peerUrl] };
  }
  throw refusal(dataDir, `neither etcdutl nor --initial-cluster was given an https URL for member "${member.name}"`);
}
