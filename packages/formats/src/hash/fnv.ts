// FNV-1a, which is not cryptographic. Results are stored in labels and in the names of kernel objects, so they must not change.

/** 32 bits. A UTF-16 code unit above 0xff counts as two bytes, the low one first. */
export function fnv1a32(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    hash = Math.imul(hash ^ (code & 0xff), 0x01000193);
    if (code > 0xff) {
      hash = Math.imul(hash ^ (code >>> 8), 0x01000193);
    }
  }
  return hash >>> 0;
}

/** 64 bits over the UTF-16 code units, as 16 hexadecimal digits. */
export function fnv1a64(text: string): string {
  let high = 0xcbf29ce4;
  let low = 0x84222325;
  for (let index = 0; index < text.length; index++) {
    low = (low ^ text.charCodeAt(index)) >>> 0;
    // Multiplies by the prime 2^40 + 0x1b3 in two halves, which is much faster than a bigint.
    const product = low * 0x1b3;
    high = (Math.imul(high, 0x1b3) + (low << 8) + Math.floor(product / 2 ** 32)) >>> 0;
    low = product >>> 0;
  }
  return [high, low].map((half) => half.toString(16).padStart(8, '0')).join('');
}
