// The expected messages are those of Go's crypto/x509 and crypto/rsa.
import { expect, it } from 'vitest';
import { encode, objectIdentifier, sequence, Tag } from './der-writer.ts';
import { parsePublicKey, signatureProblem } from './keys.ts';

function integer(value) {
  const digits = value.toString(16);
  const padding = digits.length % 2 === 1 ? '0' : digits[0] >= '8' ? '00' : '';
  return encode(Tag.integer, Buffer.from(padding + digits, 'hex'));
}

function rsaKey(modulus, exponent) {
  const algorithm = sequence(objectIdentifier('1.2.840.113549.1.1.1'), encode(Tag.null));
  return parsePublicKey(sequence(algorithm, encode(Tag.bitString, [0], sequence(integer(modulus), integer(exponent)))));
}

const odd = 2n ** 2048n - 1n;

it.each([
  [3n, odd, undefined],
  [2n ** 31n - 1n, odd, undefined],
  [2n ** 31n + 1n, odd, 'crypto/rsa: public exponent too large'],
  [2n ** 63n - 1n, odd, 'crypto/rsa: public exponent too large'],
  [1n, odd, 'crypto/rsa: public exponent too small or negative'],
  [4n, odd, 'crypto/rsa: public exponent is even'],
  [65537n, odd - 1n, 'crypto/rsa: public modulus is even'],
])('judges an RSA key with the exponent %s before any arithmetic', (exponent, modulus, problem) => {
  const signed = { algorithm: { keyType: 'RSA', hash: 'SHA256' } };
  expect(signatureProblem(signed, rsaKey(modulus, exponent), () => true, false)).toBe(problem);
});

it('does not read an exponent beyond 64 bits', () => {
  expect(() => rsaKey(odd, 2n ** 63n)).toThrow('x509: invalid RSA public exponent');
});
