import { sha256 as digest } from '@noble/hashes/sha2.js';

/** Hashes short texts, in code that also runs in a browser. Node's own is faster for much data. */
export function sha256(text: string): Buffer {
  return Buffer.from(digest(Buffer.from(text)));
}
