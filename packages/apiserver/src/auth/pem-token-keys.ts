import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { signToken, tokenAlgorithm, tokenKeyId, tokenPublicKeys } from '@wherry/pki';
import { jwtVerify } from 'jose';
import type { TokenKeys } from './service-account-tokens.ts';
import { checkTokenKey } from './token-key.ts';

/**
 * @param signingKey PEM of the private key that signs
 * @param verifyingKeys PEM files, each with one or more of the keys that verify
 * @param trustsSigningKey upstream does not, so with a wrong public key it refuses the tokens that it has issued
 */
export function pemTokenKeys(signingKey: string, verifyingKeys: readonly string[], trustsSigningKey = true): TokenKeys {
  const signing = parseSigningKey(signingKey);
  const all = [...(trustsSigningKey ? [createPublicKey(signing)] : []), ...verifyingKeys.flatMap(tokenPublicKeys)];
  // A key that is in several files counts once.
  const byKeyId = new Map(all.map((key) => [tokenKeyId(key), key]));
  return {
    sign: (claims) => signToken(claims, signing),
    verifying: Array.from(byKeyId, ([kid, key]) => verifyingKey(kid, key)),
  };
}

function parseSigningKey(pem: string): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch (cause) {
    throw new Error(
      'failed to parse service-account-issuer-key-file: data does not contain a valid RSA or ECDSA private key',
      { cause },
    );
  }
}

function verifyingKey(kid: string, key: KeyObject): TokenKeys['verifying'][number] {
  const alg = tokenAlgorithm(key);
  return {
    jwk: { ...key.export({ format: 'jwk' }), kid, use: 'sig', alg },
    async verify(token) {
      checkTokenKey(key);
      // The caller checks the token's times, by the server's own clock.
      await jwtVerify(token, key, { algorithms: [alg], clockTolerance: Number.MAX_SAFE_INTEGER });
    },
  };
}
