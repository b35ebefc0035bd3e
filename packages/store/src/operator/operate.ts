import { readFile } from 'node:fs/promises';
import { GrpcChannel } from '../etcd/client/channel.ts';
import { bootstrapFromFlags, parseInitialCluster } from '../replica/identity.ts';
import { BackupFile } from './backup-file.ts';
import {
  alarms,
  callLeader,
  changeMembers,
  compact,
  hashOfAll,
  moveLeader,
  statusOfAll,
} from './cluster-operations.ts';
import { countKeys } from './member-data.ts';
import type { Connection, Operation, OperationOf } from './operations.ts';
import { readPrefix } from './read-prefix.ts';
import { inspectMember, recoverAlone } from './recover.ts';
import { restoreMember } from './restore.ts';
import { saveSnapshot } from './save.ts';

const CONNECT_MS_MAX = 5_000;
const VALUE_START_BYTES = 128;

/**
 * Runs one `wherry store` operation. @param text an Operation as JSON
 * @returns the result, or `{ error }` with a message for the operator
 */
export async function operate(text: string): Promise<object> {
  const operation = JSON.parse(text) as Operation;
  try {
    return await execute(operation);
  } catch (error) {
    if (error instanceof Error) return { error: error.message };
    throw error;
  }
}

async function execute(operation: Operation): Promise<object> {
  switch (operation.kind) {
    case 'snapshotStatus': {
      await using backup = await BackupFile.open(operation.file, operation.skipHashCheck);
      return await backup.status();
    }
    case 'snapshotRestore':
      return restore(operation);
    case 'inspect':
      return inspectMember(operation);
    case 'recover':
      return recoverAlone(operation);
    case 'status':
      return withClients(operation.connection, statusOfAll);
    case 'hashKv':
      return withClients(operation.connection, hashOfAll);
    case 'readPrefix':
      return withClients(operation.connection, (clients) => readPrefix(clients, operation.prefix));
    case 'snapshotSave':
      return withClients(operation.connection, (clients) => saveSnapshot(clients, operation.file));
    case 'moveLeader':
      return withClients(operation.connection, (clients) => moveLeader(clients, operation.member));
    case 'alarmList':
    case 'alarmDisarm':
      return withClients(operation.connection, (clients) =>
        callLeader(clients, (client) => alarms(client, operation.kind === 'alarmDisarm')),
      );
    case 'compact':
      return withClients(operation.connection, (clients) =>
        callLeader(clients, (client) => compact(client, operation.revision)),
      );
    case 'memberList':
    case 'memberAdd':
    case 'memberRemove':
    case 'memberUpdate':
    case 'memberPromote':
      return withClients(operation.connection, (clients) =>
        callLeader(clients, (client) => changeMembers(client, operation)),
      );
  }
}

async function withClients(
  { endpoints, ca, cert, key }: Connection,
  work: (clients: readonly GrpcChannel[]) => Promise<object>,
): Promise<object> {
  const [caText = '', certText = '', keyText = ''] = await Promise.all(
    [ca, cert, key].map((path) => readFile(path, 'utf8')),
  );
  const tls = { ca: caText, cert: certText, key: keyText };
  const clients = endpoints.map((url) => new GrpcChannel(url, { tls }));
  const deadline = AbortSignal.timeout(CONNECT_MS_MAX);
  const failUnconnected = (): void => {
    for (const client of clients) client.failUnlessConnected(new Error(`no answer in ${CONNECT_MS_MAX} ms`));
  };
  deadline.addEventListener('abort', failUnconnected);
  try {
    return await work(clients);
  } finally {
    deadline.removeEventListener('abort', failUnconnected);
    for (const client of clients) client.close();
  }
}

async function restore(operation: OperationOf<'snapshotRestore'>): Promise<object> {
  const { file, members, initialCluster: text, initialClusterToken, bumpRevisions, skipHashCheck } = operation;
  const initialCluster = parseInitialCluster(text);
  await using backup = await BackupFile.open(file, skipHashCheck);
  const pattern = operation.valuePattern === undefined ? undefined : new RegExp(operation.valuePattern);
  const matches = new Map<string, string>();
  const mvcc = await backup.restore(bumpRevisions, ({ key, value }) => {
    const match = pattern?.exec(value.toString('latin1', 0, VALUE_START_BYTES))?.[1];
    if (match === undefined) matches.delete(key.toString('latin1'));
    else matches.set(key.toString('latin1'), match);
  });
  for (const { name, dataDir } of members) {
    const flags = { name, dataDir, initialCluster, initialClusterToken };
    await restoreMember(mvcc, dataDir, bootstrapFromFlags(flags, undefined));
  }
  const { revision, compactRevision, leases } = mvcc;
  return {
    revision,
    compactRevision,
    keys: countKeys(mvcc),
    leases: leases.size,
    matches: [...new Set(matches.values())],
  };
}
