/** RFC 4648, section 5, without padding. The `Buffer` for browsers lacks this encoding; `base64` decodes both. */
export function base64url(data: string | Uint8Array): string {
  return Buffer.from(data).toString('base64').replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

const BASE32_DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** RFC 4648, section 6, without padding. */
export function base32(data: Uint8Array): string {
  const bits = [...data].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return bits.replace(/.{1,5}/g, (digit) => BASE32_DIGITS.charAt(Number.parseInt(digit.padEnd(5, '0'), 2)));
}

/** Compares secrets in constant time. Only the length leaks. */
export function constantTimeEqual(left: string, right: string): boolean {
  let difference = left.length ^ right.length;
  for (let at = 0; at < left.length; at++) {
    difference |= left.charCodeAt(at) ^ right.charCodeAt(at);
  }
  return difference === 0;
}
