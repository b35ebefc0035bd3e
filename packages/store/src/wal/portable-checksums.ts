// `checksums.ts` without Node.js. The results are the same, and take several times as long.

import { sha1 as portableSha1 } from '@noble/hashes/legacy.js';
import { sha256 as portableSha256 } from '@noble/hashes/sha2.js';
import type { Sha256 } from './checksums.ts';
import { crcTables } from './crc32c.ts';

/** The polynomial of IEEE 802.3, reflected. */
const table = crcTables(0xedb88320);

export function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc = (table[(crc ^ byte) & 255] as number) ^ (crc >>> 8);
  }
  return ~crc >>> 0;
}

export function sha256(): Sha256 {
  const state = portableSha256.create();
  const hash: Sha256 = {
    update(bytes) {
      state.update(bytes);
      return hash;
    },
    digest: () => Buffer.from(state.digest()),
  };
  return hash;
}

export const sha1 = (bytes: Uint8Array): Buffer => Buffer.from(portableSha1(bytes));
