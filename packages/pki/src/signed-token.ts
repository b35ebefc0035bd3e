import { createHash, createPublicKey, type KeyObject, sign } from 'node:crypto';
import { loadPrivateKey } from '@wherry/daemon';
import { decodePem, encodePem } from '@wherry/formats';

export type TokenAlgorithm = 'ES256' | 'ES384' | 'ES512' | 'RS256';

const curveAlgorithms: Readonly<Record<string, TokenAlgorithm>> = {
  prime256v1: 'ES256',
  secp384r1: 'ES384',
  secp521r1: 'ES512',
};

/**
 * The JWS algorithm for a service account signing key.
 * @throws for keys that are neither RSA nor on those curves
 */
export function tokenAlgorithm(key: KeyObject): TokenAlgorithm {
  const curve = key.asymmetricKeyDetails?.namedCurve;
  const algorithm = key.asymmetricKeyType === 'rsa' ? 'RS256' : curveAlgorithms[curve ?? ''];
  if (algorithm !== undefined) {
    return algorithm;
  }
  const kind = curve ?? key.asymmetricKeyType ?? 'unknown';
  throw new Error(`Cannot use a ${kind} key for service account tokens: RSA, P-256, P-384 or P-521 needed`);
}

/**
 * The keys of a --service-account-key-file: public keys, private keys and certificates. While the signing key is being
 * replaced, it holds the old and the new one. Upstream: client-go's keyutil.ParsePublicKeysPEM.
 * @throws Error when it has none
 */
export function tokenPublicKeys(pem: string): readonly KeyObject[] {
  const keys = decodePem(pem).flatMap(({ type, bytes }) => {
    try {
      const block = encodePem(type, bytes);
      return [createPublicKey(type.endsWith('PRIVATE KEY') ? loadPrivateKey(block) : block)];
    } catch {
      // As upstream, other blocks are skipped, such as EC PARAMETERS.
      return [];
    }
  });
  const usable = keys.filter(({ asymmetricKeyType: type }) => type === 'rsa' || type === 'ec');
  if (usable.length === 0) {
    throw new Error('data does not contain any valid RSA or ECDSA public keys');
  }
  return usable;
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
  // The name of each algorithm ends with the size of its hash, as in ES256.
  const hash = `sha${header.alg.slice(2)}`;
  const signature = sign(hash, Buffer.from(signed), {
    key: privateKey,
    dsaEncoding: 'ieee-p1363',
  });
  return `${signed}.${signature.toString('base64url')}`;
}
