import { readHistory } from '../client/history.ts';
import { bootstrapFromFlags, parseInitialCluster } from '../replica/identity.ts';
import { BackupFile } from './backup-file.ts';
import {
  alarms,
  callLeader,
  changeMembers,
  compact,
  defragmentAll,
  hashOfAll,
  moveLeader,
  statusOfAll,
} from './cluster-operations.ts';
import type { Channel, OperatorMachine } from './machine.ts';
import { countKeys } from './member-data.ts';
import type { Connection, Operation, OperationOf } from './operations.ts';
import { readPrefix } from './read-prefix.ts';
import { inspectMember, recoverAlone } from './recover.ts';
import { restoreMember } from './restore.ts';
import { saveSnapshot } from './save.ts';

const CONNECT_MS_MAX = 5_000;
const VALUE_START_BYTES = 128;

/**
 * Runs one `wherry store` operation.
 * @returns the result, or `{ error }` with a message for the operator
 */
export async function operate(machine: OperatorMachine, operation: Operation): Promise<object> {
  try {
    return await execute(machine, operation);
  } catch (error) {
    if (error instanceof Error) {
      return { error: error.message };
    }
    throw error;
  }
}

async function execute(machine: OperatorMachine, operation: Operation): Promise<object> {
  switch (operation.kind) {
    case 'snapshotStatus': {
      await using backup = await BackupFile.open(machine, operation.file, operation.skipHashCheck);
      return await backup.status();
    }
    case 'snapshotRestore':
      return restore(machine, operation);
    case 'inspect':
      return inspectMember(machine, operation);
    case 'recover':
      return recoverAlone(machine, operation);
    case 'status':
      return withClients(machine, operation.connection, statusOfAll);
    case 'hashKv':
      return withClients(machine, operation.connection, hashOfAll);
    case 'defragment':
      return withClients(machine, operation.connection, defragmentAll);
    case 'readPrefix':
      return withClients(machine, operation.connection, (clients) => readPrefix(clients, operation.prefix));
    case 'readHistory':
      return history(machine, operation);
    case 'snapshotSave':
      return withClients(machine, operation.connection, (clients) => saveSnapshot(machine, clients, operation.file));
    case 'moveLeader':
      return withClients(machine, operation.connection, (clients) => moveLeader(clients, operation.member));
    case 'alarmList':
    case 'alarmDisarm':
      return withClients(machine, operation.connection, (clients) =>
        callLeader(clients, (client) => alarms(client, operation.kind === 'alarmDisarm')),
      );
    case 'compact':
      return withClients(machine, operation.connection, (clients) =>
        callLeader(clients, (client) => compact(client, operation.revision)),
      );
    case 'memberList':
    case 'memberAdd':
    case 'memberRemove':
    case 'memberUpdate':
    case 'memberPromote':
      return withClients(machine, operation.connection, (clients) =>
        callLeader(clients, (client) => changeMembers(client, operation)),
      );
  }
}

async function history(machine: OperatorMachine, operation: OperationOf<'readHistory'>): Promise<object> {
  const { connection, root, prefixes, afterRevision } = operation;
  await using client = await machine.client(connection);
  const fullPrefixes = prefixes.map((prefix) => root + prefix);
  const found = await readHistory(client, fullPrefixes, afterRevision);
  const changes = found.changes.map((change) => ({ ...change, key: change.key.slice(root.length) }));
  return { ...found, changes };
}

async function withClients(
  machine: OperatorMachine,
  connection: Connection,
  work: (clients: readonly Channel[]) => Promise<object>,
): Promise<object> {
  const clients = await machine.connect(connection);
  const deadline = clients[0]?.timeout(CONNECT_MS_MAX);
  const failUnconnected = (): void => {
    for (const client of clients) {
      client.failUnlessConnected(new Error(`no answer in ${CONNECT_MS_MAX} ms`));
    }
  };
  deadline?.addEventListener('abort', failUnconnected);
  try {
    return await work(clients);
  } finally {
    deadline?.removeEventListener('abort', failUnconnected);
    for (const client of clients) {
      client.close();
    }
  }
}

async function restore(machine: OperatorMachine, operation: OperationOf<'snapshotRestore'>): Promise<object> {
  const { file, members, initialCluster: text, initialClusterToken, bumpRevisions, skipHashCheck } = operation;
  const initialCluster = parseInitialCluster(text);
  await using backup = await BackupFile.open(machine, file, skipHashCheck);
  const pattern = operation.valuePattern === undefined ? undefined : new RegExp(operation.valuePattern);
  const matches = new Map<string, string>();
  const mvcc = await backup.restore(bumpRevisions, ({ key, value }) => {
    const match = pattern?.exec(value.toString('latin1', 0, VALUE_START_BYTES))?.[1];
    if (match === undefined) {
      matches.delete(key.toString('latin1'));
    } else {
      matches.set(key.toString('latin1'), match);
    }
  });
  for (const { name, dataDir } of members) {
    const flags = { name, dataDir, initialCluster, initialClusterToken };
    const bootstrap = bootstrapFromFlags(flags);
    await machine.createDataDir(dataDir, (disk) => restoreMember(mvcc, disk, bootstrap));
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
