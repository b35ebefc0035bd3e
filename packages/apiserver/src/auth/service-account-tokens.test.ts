import { createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto';
import { newPrivateKey, seededRandom, VirtualClock } from '@wherry/daemon';
import { signToken } from '@wherry/pki';
import { SignJWT } from 'jose';
import { expect, it } from 'vitest';
import { pemTokenKeys } from './pem-token-keys.ts';
import { ServiceAccountTokens } from './service-account-tokens.ts';

const [signingKey, first, second, foreign] = Array.from({ length: 4 }, newPrivateKey);
const file = `${createPublicKey(first).export({ type: 'spki', format: 'pem' })}-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n${second}`;
const tokens = new ServiceAccountTokens(
  { keys: pemTokenKeys({ path: 'sa.key', text: signingKey }, [{ path: 'sa.pub', text: file }]), issuers: ['me'] },
  undefined,
  new VirtualClock(),
  seededRandom(1),
);
const claims = { iss: 'me', sub: 'you' };
const withoutKeyId = (key) => new SignJWT(claims).setProtectedHeader({ alg: 'ES256' }).sign(createPrivateKey(key));

it('verifies tokens with every key of a file, with and without a key ID', async () => {
  for (const key of [first, second]) {
    expect(await tokens.signedClaims(signToken(claims, createPrivateKey(key)), ['me'])).toEqual(claims);
    expect(await tokens.signedClaims(await withoutKeyId(key), ['me'])).toEqual(claims);
  }
});

it('refuses the tokens of another key', async () => {
  for (const token of [signToken(claims, createPrivateKey(foreign)), await withoutKeyId(foreign)]) {
    expect(await tokens.signedClaims(token, ['me'])).toMatchObject({ kind: 'invalid' });
  }
});

it('verifies nothing with an RSA key that Go refuses', async () => {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048, publicExponent: 2 ** 31 + 1 });
  const [key] = pemTokenKeys({ path: 'sa.key', text: privateKey.export({ type: 'pkcs8', format: 'pem' }) }, [
    { path: 'sa.pub', text: publicKey.export({ type: 'spki', format: 'pem' }) },
  ]).verifying;
  await expect(key.verify(signToken(claims, privateKey))).rejects.toThrow('crypto/rsa: public exponent too large');
});

it("tries only the key that a token's key ID names", async () => {
  const token = await new SignJWT(claims)
    .setProtectedHeader({ alg: 'ES256', kid: 'other' })
    .sign(createPrivateKey(first));
  const refusal = await tokens.signedClaims(token, ['me']);
  expect(JSON.stringify(refusal)).toContain('invalid signature, no keys found');
});
