import { generateKeyPairSync } from 'node:crypto';
import { jwtVerify } from 'jose';
import { describe, expect, it } from 'vitest';
import { signToken, tokenAlgorithm, tokenKeyId } from './signed-token.ts';

describe('signToken', () => {
  it.each([
    ['ES256', generateKeyPairSync('ec', { namedCurve: 'P-256' })],
    ['ES384', generateKeyPairSync('ec', { namedCurve: 'P-384' })],
    ['ES512', generateKeyPairSync('ec', { namedCurve: 'P-521' })],
    ['RS256', generateKeyPairSync('rsa', { modulusLength: 2048 })],
  ])('makes a token that a JOSE library verifies (%s)', async (algorithm, { privateKey, publicKey }) => {
    const token = signToken({ iss: 'me', sub: 'you' }, privateKey);
    const { payload, protectedHeader } = await jwtVerify(token, publicKey, { issuer: 'me' });
    expect(payload).toEqual({ iss: 'me', sub: 'you' });
    expect(protectedHeader).toEqual({ alg: algorithm, kid: tokenKeyId(publicKey) });
  });

  it('refuses other keys', () => {
    expect(() => tokenAlgorithm(generateKeyPairSync('ed25519').privateKey)).toThrow('Cannot use a ed25519 key');
  });
});
