import { readFile } from 'node:fs/promises';
import type { Host } from '@wherry/daemon';
import { createStoreClient, networkConnector, type StoreClient } from '@wherry/store/client';
import type { ApiserverFlags } from './flags.ts';

/** @throws Error for invalid or inconsistent --etcd-* flags */
export async function storeClient(
  flags: ApiserverFlags,
  { clock, random, logger, faults }: Host,
): Promise<StoreClient> {
  const endpoints = flags['etcd-servers'];
  for (const endpoint of endpoints) {
    if (!/^https?:\/\/[^/]+\/?$/.test(endpoint)) {
      throw new Error(`Cannot use ${JSON.stringify(endpoint)} of --etcd-servers: it must look like https://host:port`);
    }
  }
  if ((flags['etcd-certfile'] === undefined) !== (flags['etcd-keyfile'] === undefined)) {
    throw new Error('Cannot use one of --etcd-certfile and --etcd-keyfile without the other');
  }
  const files = { ca: flags['etcd-cafile'], cert: flags['etcd-certfile'], key: flags['etcd-keyfile'] };
  const tls: Record<string, string> = {};
  for (const [name, path] of Object.entries(files)) {
    if (path !== undefined) tls[name] = await readFile(path, 'utf8');
  }
  return createStoreClient({ endpoints, connector: networkConnector(tls, faults), clock, random, logger });
}
