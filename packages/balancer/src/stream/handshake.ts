/** The type, version and length of a TLS record (RFC 8446, section 5.1). */
const HEADER_BYTES = 5;
const HANDSHAKE = 22;

/** Whether the bytes are only TLS handshake records, possibly incomplete, and so contain no application data. */
export function isHandshake(bytes: Uint8Array): boolean {
  let at = 0;
  while (at < bytes.length) {
    if (bytes[at] !== HANDSHAKE) {
      return false;
    }
    at += HEADER_BYTES + ((bytes[at + 3] ?? 0) << 8) + (bytes[at + 4] ?? 0);
  }
  return true;
}
