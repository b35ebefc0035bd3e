// P-224, P-256, P-384 and P-521 (NIST SP 800-186), each of which is y² = x³ - 3x + b modulo p.
import { hex } from './der-reader.ts';

export interface Curve {
  /** As Go's errors have it. */
  readonly name: string;
  /** The size of one coordinate. */
  readonly sizeBytes: number;
  readonly p: bigint;
  readonly b: bigint;
}

/** The first byte of an elliptic curve point that has both coordinates (SEC 1, section 2.3.3). */
export const UNCOMPRESSED_POINT = 4;

/** The keys are the object identifiers of the curves. */
export const curves: Readonly<Record<string, Curve>> = {
  '1.3.132.0.33': {
    name: 'P224',
    sizeBytes: 28,
    p: 2n ** 224n - 2n ** 96n + 1n,
    b: 0xb4050a850c04b3abf54132565044b0b7d7bfd8ba270b39432355ffb4n,
  },
  '1.2.840.10045.3.1.7': {
    name: 'P256',
    sizeBytes: 32,
    p: 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n,
    b: 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn,
  },
  '1.3.132.0.34': {
    name: 'P384',
    sizeBytes: 48,
    p: 2n ** 384n - 2n ** 128n - 2n ** 96n + 2n ** 32n - 1n,
    b: 0xb3312fa7e23ee7e4988e056be3f82d19181d9c6efe8141120314088f5013875ac656398d8a2ed19d2a85c8edd3ec2aefn,
  },
  '1.3.132.0.35': {
    name: 'P521',
    sizeBytes: 66,
    p: 2n ** 521n - 1n,
    b: 0x51953eb9618e1c9a1f929a21a0b68540eea2da725b99b315f3b8b489918ef109e156193951ec7e937b1652c0bd3bb1bf073573df883d2c34f1ef451fd46b503f00n,
  },
};

/**
 * One changed bit moves a point off its curve.
 * @throws Error with the message of Go's ecdsa.ParseUncompressedPublicKey, unless the bytes are an uncompressed point on it
 */
export function checkPoint({ name, sizeBytes, p, b }: Curve, bytes: Uint8Array): void {
  if (bytes[0] !== UNCOMPRESSED_POINT) {
    throw new Error('ecdsa: invalid uncompressed public key');
  }
  if (bytes.length !== 1 + 2 * sizeBytes) {
    throw new Error(`invalid ${name} point encoding`);
  }
  const x = BigInt(`0x${hex(bytes.subarray(1, 1 + sizeBytes))}`);
  const y = BigInt(`0x${hex(bytes.subarray(1 + sizeBytes))}`);
  if (x >= p || y >= p) {
    throw new Error(name === 'P256' ? 'invalid P256 element encoding' : `invalid ${name}Element encoding`);
  }
  if ((x ** 3n - 3n * x + b - y ** 2n) % p !== 0n) {
    throw new Error(`${name} point not on curve`);
  }
}
