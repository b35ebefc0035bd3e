import { generateKeyPairSync } from 'node:crypto';
import { expect, it } from 'vitest';
import { parsePublicKey } from './keys.ts';

it.each(['secp224r1', 'prime256v1', 'secp384r1', 'secp521r1'])('a point must be on %s, as in Go', (namedCurve) => {
  const key = generateKeyPairSync('ec', { namedCurve }).publicKey.export({ type: 'spki', format: 'der' });
  expect(parsePublicKey(key).type).toBe('ECDSA');
  key[key.length - 1] ^= 1;
  expect(() => parsePublicKey(key)).toThrow(`P${namedCurve.match(/\d{3}/)} point not on curve`);
});
