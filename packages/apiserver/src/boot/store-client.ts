import type { Host } from '@wherry/daemon';
import { decodePem } from '@wherry/formats';
import { createStoreClient } from '@wherry/store/client';
import { ClientStorage } from '../storage/client-storage.ts';
import { MeteredStorage } from '../storage/metered-storage.ts';
import { storeFailureParts } from '../storage/mitigations.ts';
import type { Storage } from '../storage/storage.ts';
import type { ApiserverFlags } from './flags.ts';
import type { ApiserverPlatform } from './platform.ts';

/** @throws Error for invalid or inconsistent --etcd-* flags */
export async function connectStorage(flags: ApiserverFlags, host: Host, platform: ApiserverPlatform): Promise<Storage> {
  const { clock, random, logger, metrics } = host;
  // As in etcd's client, an address without a scheme uses TLS if there are files for it.
  const scheme = flags['etcd-cafile'] || flags['etcd-certfile'] ? 'https' : 'http';
  const endpoints = flags['etcd-servers'].map((given) => (given.includes('://') ? given : `${scheme}://${given}`));
  for (const endpoint of endpoints) {
    if (!/^https?:\/\/[^/]+\/?$/.test(endpoint)) {
      throw new Error(`Cannot use ${JSON.stringify(endpoint)} of --etcd-servers: it must look like https://host:port`);
    }
  }
  if ((flags['etcd-certfile'] === undefined) !== (flags['etcd-keyfile'] === undefined)) {
    throw new Error(
      'KeyFile and CertFile must both be present: cannot use one of --etcd-certfile and --etcd-keyfile without the other',
    );
  }
  const files = { ca: flags['etcd-cafile'], cert: flags['etcd-certfile'], key: flags['etcd-keyfile'] };
  const tls: Record<string, string> = {};
  for (const [name, path] of Object.entries(files)) {
    if (path !== undefined) {
      tls[name] = String(await platform.readFile(path));
    }
  }
  if (tls['ca'] !== undefined && platform.certificates && decodePem(tls['ca']).length === 0) {
    logger.warn({ path: files.ca }, 'the file of --etcd-cafile has no certificate, so no store is trusted');
  }
  const failures = storeFailureParts(host);
  const { balancing, requestTimeoutMs } = failures;
  const paths = files.cert && files.key ? { cert: files.cert, key: files.key } : undefined;
  const connector = platform.storeConnector({ ...tls, paths }, files.ca);
  const client = createStoreClient({
    endpoints,
    connector,
    clock,
    random,
    logger,
    balancing,
    requestTimeoutMs,
    firstBackoffMsMax: flags['max-startup-wait'],
  });
  return new MeteredStorage(new ClientStorage(client, clock, flags['etcd-prefix'], failures), clock, metrics, logger);
}
