// A bundle for a browser gets `portable-checksums.ts` instead: see `browser` in package.json.
import { createHash } from 'node:crypto';

export { crc32 } from 'node:zlib';

export interface Sha256 {
  update(bytes: Uint8Array): Sha256;
  digest(): Buffer;
}

export const sha256 = (): Sha256 => createHash('sha256');

export const sha1 = (bytes: Uint8Array): Buffer => createHash('sha1').update(bytes).digest();
