// Loaded only with --encryption-provider-config.
import { qualified } from '@wherry/api';
import { fileWarnings, type Source } from '@wherry/client';
import type { Host } from '@wherry/daemon';
import type { WatchCache } from '../cache/watch-cache.ts';
import { providersOf, readEncryptionConfiguration } from '../encryption/configuration.ts';
import { encryptedStorage } from '../encryption/encrypted-storage.ts';
import { KeyPrefix } from '../storage/key-prefix.ts';
import { resourceAt } from '../storage/resource-paths.ts';
import type { Storage } from '../storage/storage.ts';
import { openConfiguration } from './configuration-file.ts';

export interface Encryption {
  readonly storage: Storage;
  /** Follows changes of the file. */
  reloadAutomatically(watchCache: WatchCache): void;
}

/** @throws Error for a missing or invalid file */
export async function startEncryption(
  path: string,
  plain: Storage,
  etcdPrefix: string,
  host: Host,
): Promise<Encryption> {
  const read = (source: Source) => readEncryptionConfiguration(source, fileWarnings(host.logger, path));
  const file = openConfiguration('encryption', path, read, host);
  let rules = file.initial;
  const operations = host.metrics.counter(
    'apiserver_storage_transformation_operations_total',
    'Encryptions and decryptions of stored values',
    ['resource', 'transformation_type', 'status'],
  );
  const count = (key: string, direction: string, hasFailed: boolean): void =>
    operations.labels(qualified(resourceAt(key)), direction, hasFailed ? 'unknown-non-grpc' : 'OK').inc();
  return {
    storage: encryptedStorage(plain, () => rules, new KeyPrefix('/registry', etcdPrefix), host.random, count),
    reloadAutomatically: (watchCache) =>
      file.follow((next) => {
        const previous = rules;
        rules = next;
        // What these caches hold may no longer be readable, and what they lack may now be.
        watchCache.refill((prefix) => [previous, next].some((each) => providersOf(each, resourceAt(prefix))));
      }),
  };
}
