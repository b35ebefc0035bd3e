// Reads and validates a private key. Upstream: Go's crypto/x509 and crypto/rsa; client-go's keyutil.ParsePrivateKeyPEM.
import { UNCOMPRESSED_POINT } from './curves.ts';
import { DerReader, hex } from './der-reader.ts';
import { encode, objectIdentifier, sequence, Tag } from './der-writer.ts';
import { type KeyType, keyTypes } from './keys.ts';
import { decodePem, encodePem } from './pem.ts';

export interface PrivateKey {
  /** The key as PEM with nothing else in it, and with the label of its format. */
  readonly pem: string;
  readonly type: KeyType | undefined;
  /** The public key in the form of `PublicKey.value`, or undefined if it is not known. */
  readonly publicValue: string | undefined;
}

/**
 * Computes `PublicKey.value` of an ECDSA key that has no public point. That arithmetic is the platform's.
 * Go never reads the point that a key has, so only with this does a damaged key behave as it does there.
 */
export type DerivePoint = (pem: string) => string;

const UNREADABLE = 'failed to parse private key';

/**
 * The first key of a PEM text that can be used.
 * @throws Error with client-go's message
 */
export function firstPrivateKey(text: string, derivePoint?: DerivePoint): PrivateKey {
  let cause: unknown;
  for (const { type, bytes } of decodePem(text)) {
    if (!/^(EC |RSA )?PRIVATE KEY$/.test(type)) {
      continue;
    }
    try {
      return parsePrivateKey(bytes, derivePoint);
    } catch (error) {
      cause = error;
    }
  }
  throw new Error('data does not contain a valid RSA or ECDSA private key', { cause });
}

/**
 * PKCS#1, PKCS#8 or SEC 1, whatever the block's label says. The value after the version tells them apart.
 * @throws Error for a key that is malformed, or whose numbers do not fit together
 */
export function parsePrivateKey(der: Uint8Array, derivePoint?: DerivePoint): PrivateKey {
  const outer = fieldsAfterVersion(der);
  if (outer.has(Tag.integer)) {
    return rsaKey(encodePem('RSA PRIVATE KEY', der), outer);
  }
  if (outer.has(Tag.octetString)) {
    return ecdsaKey(encodePem('EC PRIVATE KEY', der), outer, undefined, derivePoint);
  }
  const pem = encodePem('PRIVATE KEY', der);
  const algorithm = outer.enter();
  const type = keyTypes[algorithm.objectIdentifier()];
  const inner = outer.read(Tag.octetString).contents;
  if (type === 'RSA') {
    return rsaKey(pem, fieldsAfterVersion(inner));
  }
  if (type !== 'ECDSA') {
    return { pem, type, publicValue: undefined };
  }
  return ecdsaKey(pem, fieldsAfterVersion(inner), algorithm, derivePoint);
}

function fieldsAfterVersion(der: Uint8Array): DerReader {
  const fields = new DerReader(der, UNREADABLE).enter();
  fields.integer();
  return fields;
}

/** OpenSSL checks none of this, and would make signatures that nobody can verify. */
function rsaKey(pem: string, fields: DerReader): PrivateKey {
  const modulus = fields.integer();
  const exponent = fields.integer();
  // Signing does not use the private exponent, so Go does not check it.
  fields.integer();
  const p = fields.integer();
  const q = fields.integer();
  const exponentOfP = fields.integer();
  const exponentOfQ = fields.integer();
  const coefficient = fields.integer();
  const key = { pem, type: 'RSA', publicValue: modulus.toString(16) } as const;
  const hasFurtherPrimes = !fields.isEmpty;
  if (hasFurtherPrimes) {
    return key;
  }
  if (p <= 1n || q <= 1n || p * q !== modulus) {
    throw new Error('crypto/rsa: p * q != n');
  }
  if ((exponentOfP * exponent) % (p - 1n) !== 1n || (exponentOfQ * exponent) % (q - 1n) !== 1n) {
    throw new Error('crypto/rsa: invalid CRT exponent');
  }
  if ((coefficient * q) % p !== 1n) {
    throw new Error('crypto/rsa: invalid CRT coefficient');
  }
  return key;
}

/** @param algorithm the rest of PKCS#8's AlgorithmIdentifier, which names the curve */
function ecdsaKey(
  pem: string,
  fields: DerReader,
  algorithm: DerReader | undefined,
  derivePoint: DerivePoint | undefined,
): PrivateKey {
  const secret = fields.read(Tag.octetString).raw;
  const parameters = fields.has(Tag.explicit) ? fields.enter(Tag.explicit) : undefined;
  const point = fields.has(Tag.explicit + 1) ? fields.enter(Tag.explicit + 1).bitString().bytes : undefined;
  const stated = point?.[0] === UNCOMPRESSED_POINT ? hex(point) : undefined;
  if (derivePoint === undefined) {
    return { pem, type: 'ECDSA', publicValue: stated };
  }
  const curve = (algorithm ?? parameters)?.objectIdentifier();
  if (curve === undefined) {
    throw new Error('x509: unknown elliptic curve');
  }
  const withoutPoint = sequence(encode(Tag.integer, [1]), secret, encode(Tag.explicit, objectIdentifier(curve)));
  const bare = encodePem('EC PRIVATE KEY', withoutPoint);
  const derived = derivePoint(bare);
  return { pem: derived === stated ? pem : bare, type: 'ECDSA', publicValue: derived };
}
