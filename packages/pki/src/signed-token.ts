import { createHash, createPublicKey, type KeyObject, sign } from 'node:crypto';

export type TokenAlgorithm = 'ES256' | 'RS256';

/** The JWS algorithm for a service account signing key. @throws for keys that are neither RSA nor P-256 */
export function tokenAlgorithm(key: KeyObject): TokenAlgorithm {
  if (key.asymmetricKeyType === 'ec') return 'ES256';
  if (key.asymmetricKeyType === 'rsa') return 'RS256';
  const kind = key.asymmetricKeyType ?? 'unknown';
  throw new Error(`Cannot use a ${kind} key for service account tokens: RSA or P-256 needed`);
}

/** The `kid` as upstream derives it: the SHA-256 of the public key in DER form. */
export function tokenKeyId(publicKey: KeyObject): string {
  return createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('base64url');
}

/** Signs `claims` as a JSON Web Token (RFC 7519). */
export function signToken(claims: object, privateKey: KeyObject): string {
  const encode = (part: object) => Buffer.from(JSON.stringify(part)).toString('base64url');
  const header = { alg: tokenAlgorithm(privateKey), kid: tokenKeyId(createPublicKey(privateKey)) };
  const signed = `${encode(header)}.${encode(claims)}`;
  const signature = sign('sha256', Buffer.from(signed), { key: privateKey, dsaEncoding: 'ieee-p1363' });
  return `${signed}.${signature.toString('base64url')}`;
}
