import { readFile } from 'node:fs/promises';
import { parseCertificates } from '@wherry/formats';
import type { KeyPair } from '../server/kubelet-server.ts';

/**
 * Indexes certificates by their IP addresses.
 * @throws Error when a file cannot be read, or the numbers of keys and certificates differ
 */
export async function certificatesByAddress(
  certificateFiles: readonly string[],
  keyFiles: readonly string[],
): Promise<ReadonlyMap<string, KeyPair>> {
  if (certificateFiles.length !== keyFiles.length) {
    throw new Error('--tls-private-key-file must name one key for each certificate of --tls-cert-file');
  }
  const byAddress = new Map<string, KeyPair>();
  for (const [index, file] of certificateFiles.entries()) {
    const pair = { cert: await readFile(file, 'utf8'), key: await readFile(keyFiles[index] ?? '', 'utf8') };
    for (const address of parseCertificates(pair.cert)[0].names.ipAddresses) byAddress.set(address, pair);
  }
  return byAddress;
}
