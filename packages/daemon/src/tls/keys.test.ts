// The verdicts are those of Go's crypto/x509, which tests/oracles/files/damage has recorded.
import { createPublicKey, generateKeyPairSync } from 'node:crypto';
import { decodePem, encodePem } from '@wherry/formats';
import { expect, it } from 'vitest';
import { testAuthority } from '../testing/certificates.ts';
import { loadKeyPair, loadPrivateKey } from './keys.ts';

/** Flips a bit in the middle of one of the key's numbers, by its name in a JWK. */
function damaged(pem: string, number: string): string {
  const [{ type, bytes }] = decodePem(pem);
  const value = Buffer.from(loadPrivateKey(pem).export({ format: 'jwk' })[number], 'base64url');
  const copy = Buffer.from(bytes);
  copy[copy.indexOf(value) + (value.length >> 1)] ^= 2;
  return encodePem(type, copy);
}

const rsa = generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey;

for (const type of ['pkcs1', 'pkcs8']) {
  const pem = rsa.export({ type, format: 'pem' });
  it.each(['n', 'p', 'q', 'dp', 'dq', 'qi'])(`refuses an RSA key in ${type} whose %s is damaged`, (number) => {
    expect(() => loadPrivateKey(damaged(pem, number))).toThrow('does not contain a valid RSA or ECDSA private key');
  });

  it(`takes an RSA key in ${type} whose unused private exponent is damaged, and a good key after a bad one`, () => {
    expect(createPublicKey(loadPrivateKey(damaged(pem, 'd'))).equals(createPublicKey(rsa))).toBe(true);
    expect(loadPrivateKey(damaged(pem, 'n') + pem).equals(rsa)).toBe(true);
  });
}

it('judges an ECDSA key by its secret number, and not by the point that it states', async () => {
  const { cert, key } = await testAuthority();
  expect(() => loadKeyPair(cert, damaged(key, 'd'))).toThrow('tls: private key does not match public key');
  const usable = loadKeyPair(cert, damaged(key, 'x')).key;
  expect(createPublicKey(usable).equals(createPublicKey(cert))).toBe(true);
});
