// Upstream: k8s.io/apiserver/pkg/storage/value/transformer.go.
import type { Random } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { isEncrypted, type StoredValue } from '../storage/storage.ts';
import { type Cipher, ciphers } from './ciphers.ts';
import type { Provider } from './configuration.ts';

const startsWith = (value: Buffer, prefix: Buffer): boolean => value.subarray(0, prefix.length).equals(prefix);
const prefixOf = (kind: string, keyName?: string): Buffer =>
  Buffer.from(`k8s:enc:${kind}:v1:${keyName === undefined ? '' : `${keyName}:`}`);

/** The stored form, `k8s:enc:<provider>:v1:<key name>:<nonce><ciphertext>`, by the first key of the first provider. */
export function encrypt([first]: readonly Provider[], storeKey: string, plain: Uint8Array, random: Random): Uint8Array {
  const key = first?.kind === 'identity' ? undefined : first?.keys[0];
  if (first === undefined || first.kind === 'identity' || key === undefined) {
    return plain;
  }
  const cipher: Cipher = ciphers[first.kind];
  const nonce = random.bytes(cipher.nonceBytes);
  return Buffer.concat([prefixOf(first.kind, key.name), nonce, ...cipher.seal(plain, { ...key, nonce, storeKey })]);
}

/** Tries every key whose name fits, since two providers may use one name. */
export function decrypt(
  providers: readonly Provider[],
  storeKey: string,
  value: Buffer,
): Pick<StoredValue, 'value' | 'isStale' | 'problem'> {
  let problem = 'no matching prefix found';
  for (const provider of providers) {
    if (provider.kind === 'identity') {
      if (!isEncrypted(value)) {
        return { value, isStale: provider !== providers[0] };
      }
    } else if (startsWith(value, prefixOf(provider.kind))) {
      const cipher: Cipher = ciphers[provider.kind];
      problem = `no matching key was found for the provided ${cipher.family} transformer`;
      for (const key of provider.keys) {
        const prefix = prefixOf(provider.kind, key.name);
        if (!startsWith(value, prefix)) {
          continue;
        }
        const end = prefix.length + cipher.nonceBytes;
        try {
          const parameters = { ...key, nonce: value.subarray(prefix.length, end), storeKey };
          const isStale = provider !== providers[0] || key !== provider.keys[0];
          return { value: cipher.open(value.subarray(end), parameters), isStale };
        } catch (error) {
          problem = messageOf(error);
        }
      }
    }
  }
  return { value, problem };
}
