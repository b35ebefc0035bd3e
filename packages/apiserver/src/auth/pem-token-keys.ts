import type { KeyObject } from 'node:crypto';
import { loadPrivateKey } from '@wherry/daemon';
import { explaining } from '@wherry/formats';
import { signToken, tokenAlgorithm, tokenKeyId, tokenPublicKeys } from '@wherry/pki';
import { jwtVerify } from 'jose';
import type { KeyFile, TokenKeys } from './service-account-tokens.ts';
import { checkTokenKey } from './token-key.ts';

/**
 * @param signingKey has the private key that signs
 * @param verifyingKeys each has one or more of the keys that verify. As upstream, the signing key is not one of them by itself
 */
export function pemTokenKeys(signingKey: KeyFile, verifyingKeys: readonly KeyFile[]): TokenKeys {
  const failure = `failed to parse service-account-issuer-key-file: error reading private key file ${signingKey.path}`;
  const signing = explaining(failure, () => loadPrivateKey(signingKey.text));
  const given = verifyingKeys.flatMap(({ path, text }) =>
    explaining(`error reading public key file ${path}`, () => tokenPublicKeys(text)),
  );
  // A key that is in several files counts once.
  const byKeyId = new Map(given.map((key) => [tokenKeyId(key), key]));
  return {
    sign: (claims) => signToken(claims, signing),
    verifying: Array.from(byKeyId, ([kid, key]) => verifyingKey(kid, key)),
  };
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
