import { pow } from '@noble/curves/abstract/modular.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { p256, p384, p521 } from '@noble/curves/nist.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { type CheckSignature, DerReader, der } from '@wherry/formats';

const hashes = {
  SHA256: { digest: sha256, id: '2.16.840.1.101.3.4.2.1' },
  SHA384: { digest: sha384, id: '2.16.840.1.101.3.4.2.2' },
  SHA512: { digest: sha512, id: '2.16.840.1.101.3.4.2.3' },
};

const ED25519_SIGNATURE_BYTES = 64;
/** The 00 01 at the start of a padded RSA block. */
const HEADER_BYTES = 2;

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

/**
 * Checks the signature of a certificate signing request without Node's crypto. It accepts no signature with RSA-PSS,
 * SHA-1 or P-224.
 */
export const checkSignature: CheckSignature = ({ signedBytes, signature, algorithm }, { raw }) => {
  const { keyType, hash, isPss } = algorithm;
  const info = new DerReader(raw, 'malformed spki').enter();
  info.next();
  const key = info.bitString().bytes;
  if (keyType === 'Ed25519') {
    return signature.length === ED25519_SIGNATURE_BYTES && ed25519.verify(signature, signedBytes, key);
  }
  if (isPss || hash === undefined || hash === 'MD5' || hash === 'SHA1') {
    return false;
  }
  const digest = hashes[hash].digest(signedBytes);
  if (keyType === 'ECDSA') {
    const curve = [p256, p384, p521].find(({ lengths }) => lengths.publicKeyUncompressed === key.length);
    return curve?.verify(signature, digest, key, { format: 'der', prehash: false, lowS: false }) ?? false;
  }
  // RFC 8017, sections 8.2.2 and 9.2.
  const numbers = new DerReader(key, 'invalid RSA public key').enter();
  const modulus = numbers.integer();
  const exponent = numbers.integer();
  const identifier = der.sequence(der.objectIdentifier(hashes[hash].id), der.encode(der.Tag.null));
  const digestInfo = hex(der.sequence(identifier, der.encode(der.Tag.octetString, digest)));
  // The padded block is 00 01 ff … ff 00 and the DigestInfo. As a number in hex it has no leading zeros.
  const digitsAfterHeader = 2 * (signature.length - HEADER_BYTES);
  const padded = `00${digestInfo}`.padStart(digitsAfterHeader, 'f');
  const expected = `1${padded}`;
  return pow(BigInt(`0x0${hex(signature)}`), exponent, modulus).toString(16) === expected;
};
