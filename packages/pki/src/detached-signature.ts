// Upstream: staging/src/k8s.io/cluster-bootstrap/token/jws/jws.go.
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { base64url, constantTimeEqual } from '@wherry/formats';

/** HMAC keys are padded with zeros to this length, as upstream's signer does. */
const KEY_BYTES_MIN = 32;

/**
 * Signs `content` with a bootstrap token: a compact JWS (HS256) with a detached payload (RFC 7515, appendix F). The
 * signature is deterministic, so it is verified by signing again.
 */
export function detachedSignature(content: string, tokenId: string, tokenSecret: string): string {
  const header = base64url(JSON.stringify({ alg: 'HS256', kid: tokenId }));
  const secret = Buffer.from(tokenSecret);
  const key = Buffer.alloc(Math.max(KEY_BYTES_MIN, secret.length));
  secret.copy(key);
  const signed = Buffer.from(`${header}.${base64url(content)}`);
  const signature = base64url(hmac(sha256, key, signed));
  return `${header}..${signature}`;
}

/** Whether `signature` is the signature of `content` with this bootstrap token. */
export function isDetachedSignature(signature: string, content: string, tokenId: string, tokenSecret: string): boolean {
  return constantTimeEqual(signature, detachedSignature(content, tokenId, tokenSecret));
}
