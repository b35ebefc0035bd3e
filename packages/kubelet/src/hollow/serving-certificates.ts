import { openKeyPair } from '@wherry/daemon';
import { parseCertificates } from '@wherry/formats';
import type { KeyPair } from '../server/kubelet-server.ts';

/**
 * Indexes certificates by their IP addresses.
 * @throws Error when a pair cannot be used, or the numbers of keys and certificates differ
 */
export function certificatesByAddress(
  certificateFiles: readonly string[],
  keyFiles: readonly string[],
): ReadonlyMap<string, KeyPair> {
  if (certificateFiles.length !== keyFiles.length) {
    throw new Error('--tls-private-key-file must name one key for each certificate of --tls-cert-file');
  }
  const byAddress = new Map<string, KeyPair>();
  for (const [index, file] of certificateFiles.entries()) {
    const pair = openKeyPair('kubelet-server-cert-files', file, keyFiles[index] ?? '').initial;
    for (const address of parseCertificates(pair.cert)[0].names.ipAddresses) {
      byAddress.set(address, pair);
    }
  }
  return byAddress;
}
