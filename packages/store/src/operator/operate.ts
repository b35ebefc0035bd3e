import { readFile } from 'node:fs/promises';
import { GrpcChannel } from '../client/etcd/channel.ts';
import { foundCluster, parseInitialCluster } from '../server/identity.ts';
import { BackupFile } from './backup-file.ts';
import { alarms, askLeader, changeMembers, compact, hashOfAll, moveLeader, statusOfAll } from './cluster-orders.ts';
import type { Connection, Order, OrderOf } from './orders.ts';
import { inspectMember, recoverAlone } from './recover.ts';
import { restoreMember } from './restore.ts';
import { saveSnapshot } from './save.ts';
import { countKeys } from './survivor.ts';

const CONNECT_MS_MAX = 5_000;

/**
 * Runs one `wherry store` operation. @param text an Operation as JSON
 * @returns the result, or `{ error }` with a message for the operator
 */
export async function operate(text: string): Promise<object> {
  const order = JSON.parse(text) as Order;
  try {
    return await execute(order);
  } catch (error) {
    if (error instanceof Error) return { error: error.message };
    throw error;
  }
}

async function execute(order: Order): Promise<object> {
  switch (order.kind) {
    case 'snapshotStatus': {
      await using backup = await BackupFile.open(order.file, order.skipHashCheck);
      return await backup.status();
    }
    case 'snapshotRestore':
      return restore(order);
    case 'inspect':
      return inspectMember(order);
    case 'recover':
      return recoverAlone(order);
    case 'status':
      return withClients(order.connection, statusOfAll);
    case 'hashKv':
      return withClients(order.connection, hashOfAll);
    case 'snapshotSave':
      return withClients(order.connection, (clients) => saveSnapshot(clients, order.file));
    case 'moveLeader':
      return withClients(order.connection, (clients) => moveLeader(clients, order.member));
    case 'alarmList':
    case 'alarmDisarm':
      return withClients(order.connection, (clients) =>
        askLeader(clients, (client) => alarms(client, order.kind === 'alarmDisarm')),
      );
    case 'compact':
      return withClients(order.connection, (clients) =>
        askLeader(clients, (client) => compact(client, order.revision)),
      );
    case 'memberList':
    case 'memberAdd':
    case 'memberRemove':
    case 'memberUpdate':
    case 'memberPromote':
      return withClients(order.connection, (clients) => askLeader(clients, (client) => changeMembers(client, order)));
  }
}

async function withClients(
  { endpoints, ca, cert, key }: Connection,
  work: (clients: readonly GrpcChannel[]) => Promise<object>,
): Promise<object> {
  const [caText = '', certText = '', keyText = ''] = await Promise.all(
    [ca, cert, key].map((path) => readFile(path, 'utf8')),
  );
  const tls = { ca: caText, cert: certText, key: keyText, timeout: CONNECT_MS_MAX };
  const clients = endpoints.map((url) => new GrpcChannel(url, { tls }));
  try {
    return await work(clients);
  } finally {
    for (const client of clients) client.close();
  }
}

async function restore(order: OrderOf<'snapshotRestore'>): Promise<object> {
  const { file, members, initialCluster: text, initialClusterToken, bumpRevisions, skipHashCheck } = order;
  const initialCluster = parseInitialCluster(text);
  await using backup = await BackupFile.open(file, skipHashCheck);
  const mvcc = await backup.restore(bumpRevisions);
  for (const { name, dataDir } of members) {
    const flags = { name, dataDir, initialCluster, initialClusterToken };
    await restoreMember(mvcc, dataDir, foundCluster(flags, undefined));
  }
  const { revision, compactRevision, leases } = mvcc;
  return { revision, compactRevision, keys: countKeys(mvcc), leases: leases.size };
}
