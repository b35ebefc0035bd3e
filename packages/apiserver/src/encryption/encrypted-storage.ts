import type { Random } from '@wherry/daemon';
import type { KeyPrefix } from '../storage/key-prefix.ts';
import { resourceAt } from '../storage/resource-paths.ts';
import type { Storage, StoredValue, WriteOutcome } from '../storage/storage.ts';
import { type EncryptionRules, providersOf } from './configuration.ts';
import { decrypt, encrypt } from './transform.ts';

/**
 * Encrypts values on their way to the store, and decrypts them on their way back. A value that cannot be decrypted is
 * returned with its `problem`, so that it fails only the requests that need it.
 * @param rules the rules in force, which a reload may change
 * @param count called for each value of a resource that has providers
 */
export function encryptedStorage(
  storage: Storage,
  rules: () => EncryptionRules,
  keys: KeyPrefix,
  random: Random,
  count?: (key: string, direction: 'from_storage' | 'to_storage', hasFailed: boolean) => void,
): Storage {
  function sealed(key: string, value: Uint8Array): Uint8Array {
    const providers = providersOf(rules(), resourceAt(key));
    if (providers !== undefined) {
      count?.(key, 'to_storage', false);
    }
    return encrypt(providers ?? [], keys.inStore(key), value, random);
  }
  function opened<T extends StoredValue>(item: T): T {
    const providers = providersOf(rules(), resourceAt(item.key));
    if (providers === undefined) {
      return item;
    }
    const decrypted = decrypt(providers, keys.inStore(item.key), item.value);
    count?.(item.key, 'from_storage', decrypted.problem !== undefined);
    return { ...item, ...decrypted };
  }
  const outcome = (result: WriteOutcome): WriteOutcome =>
    result.done || result.current === undefined ? result : { done: false, current: opened(result.current) };
  return {
    get: (key, options) => storage.get(key, options).then((item) => item && opened(item)),
    list: (prefix, options) =>
      storage.list(prefix, options).then((list) => ({ ...list, items: list.items.map(opened) })),
    create: (key, value, options) => storage.create(key, sealed(key, value), options).then(outcome),
    update: (key, value, revision, options) => storage.update(key, sealed(key, value), revision, options).then(outcome),
    delete: (key, revision, options) => storage.delete(key, revision, options).then(outcome),
    watch(prefix, startRevision, signal, options) {
      const watch = storage.watch(prefix, startRevision, signal, options);
      return {
        requestProgress: () => watch.requestProgress(),
        async *[Symbol.asyncIterator]() {
          for await (const { revision, events } of watch) {
            yield { revision, events: events.map((event) => (event.kind === 'put' ? opened(event) : event)) };
          }
        },
      };
    },
    currentRevision: (signal, prefix) => storage.currentRevision(signal, prefix),
    compact: (revision) => storage.compact(revision),
    compactIfFirst: (last) => storage.compactIfFirst(last),
    status: () => storage.status(),
    close: () => storage.close(),
  };
}
