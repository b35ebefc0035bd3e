// Upstream: staging/src/k8s.io/cluster-bootstrap/token/jws/jws.go.
import { createHmac, timingSafeEqual } from 'node:crypto';

/** HMAC keys are padded with zeros to this length, as upstream's signer does. */
const KEY_BYTES_MIN = 32;

/**
 * Signs `content` with a bootstrap token: a compact JWS (HS256) with a detached payload (RFC 7515, appendix F). The
 * signature is deterministic, so it is verified by signing again.
 */
export function detachedSignature(content: string, tokenId: string, tokenSecret: string): string {
  const encode = (text: string): string => Buffer.from(text).toString('base64url');
  const header = encode(JSON.stringify({ alg: 'HS256', kid: tokenId }));
  const secret = Buffer.from(tokenSecret);
  const key = Buffer.alloc(Math.max(KEY_BYTES_MIN, secret.length));
  secret.copy(key);
  const mac = createHmac('sha256', key)
    .update(`${header}.${encode(content)}`)
    .digest('base64url');
  return `${header}..${mac}`;
}

/** Whether `signature` is the signature of `content` with this bootstrap token. */
export function isDetachedSignature(signature: string, content: string, tokenId: string, tokenSecret: string): boolean {
  const given = Buffer.from(signature);
  const expected = Buffer.from(detachedSignature(content, tokenId, tokenSecret));
  return given.length === expected.length && timingSafeEqual(given, expected);
}
