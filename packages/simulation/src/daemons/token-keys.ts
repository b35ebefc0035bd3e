import { p256 } from '@noble/curves/nist.js';
import { sha256 } from '@noble/hashes/sha2.js';
import type { TokenKeys } from '@wherry/apiserver';

/** What precedes the point in the DER form of a P-256 public key (RFC 5480). */
const SPKI_PREFIX = '3059301306072a8648ce3d020106082a8648ce3d030107034200';

const base64url = (bytes: Uint8Array): string =>
  Buffer.from(bytes).toString('base64').replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
const encode = (part: object): string => base64url(Buffer.from(JSON.stringify(part)));

/** ES256 with the deterministic signatures of RFC 6979. The key is derived from `secret` when it is first needed. */
export function derivedTokenKeys(secret: string): TokenKeys {
  const secretKey = sha256(Buffer.from(secret));
  let verifying: TokenKeys['verifying'] | undefined;
  return {
    sign(claims) {
      const signed = `${encode({ alg: 'ES256', kid: this.verifying[0]?.jwk.kid })}.${encode(claims)}`;
      return `${signed}.${base64url(p256.sign(Buffer.from(signed), secretKey))}`;
    },
    get verifying() {
      verifying ??= [verifyingKey(p256.getPublicKey(secretKey, false))];
      return verifying;
    },
  };
}

function verifyingKey(point: Uint8Array): TokenKeys['verifying'][number] {
  const [x, y] = [base64url(point.subarray(1, 33)), base64url(point.subarray(33))];
  const kid = base64url(sha256(Buffer.concat([Buffer.from(SPKI_PREFIX, 'hex'), point])));
  return {
    jwk: { kty: 'EC', x, y, crv: 'P-256', kid, use: 'sig', alg: 'ES256' },
    async verify(token) {
      const dot = token.lastIndexOf('.');
      const signature = Buffer.from(token.slice(dot + 1), 'base64');
      if (signature.length !== 64 || !p256.verify(signature, Buffer.from(token.slice(0, dot)), point, { lowS: false }))
        throw new Error('signature verification failed');
    },
  };
}
