// Public keys and signature algorithms. The arithmetic is the platform's, and is passed in.
// Upstream: Go's crypto/x509, parsePublicKey, getSignatureAlgorithmFromAI and checkSignature; crypto/rsa, checkPublicKey.
import { checkPoint, curves } from './curves.ts';
import { DerReader, hex, x509Error } from './der-reader.ts';
import { encode, objectIdentifier, sequence, Tag } from './der-writer.ts';

export type KeyType = 'RSA' | 'ECDSA' | 'Ed25519';
export type Hash = 'MD5' | 'SHA1' | 'SHA256' | 'SHA384' | 'SHA512';

export interface PublicKey {
  /** Undefined for keys that cannot sign here: DSA, X25519 and those that Go does not know. */
  readonly type: KeyType | undefined;
  /** The SubjectPublicKeyInfo. */
  readonly raw: Uint8Array;
  /** What tells it from other keys of its type: the modulus or the point, in hexadecimal. */
  readonly value: string;
  /** Only an RSA key has these numbers. */
  readonly rsa?: RsaNumbers;
}

interface RsaNumbers {
  readonly modulus: bigint;
  readonly exponent: bigint;
  /** The length of the modulus. */
  readonly bits: number;
}

export interface SignatureAlgorithm {
  readonly keyType: KeyType;
  /** Undefined for Ed25519. */
  readonly hash?: Hash;
  /** RSASSA-PSS, with a salt as long as the hash. */
  readonly isPss?: boolean;
  /** The salt of RSASSA-PSS may have any length. */
  readonly hasAnySalt?: boolean;
}

/** What a certificate and a request have in common. */
export interface Signed {
  readonly signedBytes: Uint8Array;
  /** Undefined for one that Go does not know. */
  readonly algorithm: SignatureAlgorithm | undefined;
  readonly signature: Uint8Array;
}

/** Whether `key`, which has the algorithm's type, made the signature. */
export type CheckSignature = (signed: Signed & { readonly algorithm: SignatureAlgorithm }, key: PublicKey) => boolean;

/** A private key. */
export interface Signer {
  readonly publicKey: Uint8Array;
  readonly algorithm: SignatureAlgorithm;
  sign(bytes: Uint8Array): Uint8Array;
}

/** DER's NULL, in hexadecimal. */
const NULL = '0500';
const ED25519_KEY_BYTES = 32;
const RSA_BITS_MIN = 1024;
const RSA_EXPONENT_MAX = 2n ** 31n - 1n;
const algorithms: Readonly<Record<string, SignatureAlgorithm>> = {
  '1.2.840.113549.1.1.4': { keyType: 'RSA', hash: 'MD5' },
  '1.2.840.113549.1.1.5': { keyType: 'RSA', hash: 'SHA1' },
  '1.3.14.3.2.29': { keyType: 'RSA', hash: 'SHA1' },
  '1.2.840.113549.1.1.11': { keyType: 'RSA', hash: 'SHA256' },
  '1.2.840.113549.1.1.12': { keyType: 'RSA', hash: 'SHA384' },
  '1.2.840.113549.1.1.13': { keyType: 'RSA', hash: 'SHA512' },
  '1.2.840.10045.4.1': { keyType: 'ECDSA', hash: 'SHA1' },
  '1.2.840.10045.4.3.2': { keyType: 'ECDSA', hash: 'SHA256' },
  '1.2.840.10045.4.3.3': { keyType: 'ECDSA', hash: 'SHA384' },
  '1.2.840.10045.4.3.4': { keyType: 'ECDSA', hash: 'SHA512' },
  '1.3.101.112': { keyType: 'Ed25519' },
};
const PSS = '1.2.840.113549.1.1.10';
const MGF1 = '1.2.840.113549.1.1.8';
const pssHashes: Readonly<Record<string, { readonly hash: Hash; readonly saltBytes: bigint }>> = {
  '2.16.840.1.101.3.4.2.1': { hash: 'SHA256', saltBytes: 32n },
  '2.16.840.1.101.3.4.2.2': { hash: 'SHA384', saltBytes: 48n },
  '2.16.840.1.101.3.4.2.3': { hash: 'SHA512', saltBytes: 64n },
};
export const keyTypes: Readonly<Record<string, KeyType>> = {
  '1.2.840.113549.1.1.1': 'RSA',
  '1.2.840.10045.2.1': 'ECDSA',
  '1.3.101.112': 'Ed25519',
};

/** @param fields those of an AlgorithmIdentifier */
function readIdentifier(fields: DerReader): { readonly id: string; readonly parameters: Uint8Array } {
  const id = fields.objectIdentifier('malformed OID');
  return { id, parameters: fields.isEmpty ? new Uint8Array() : fields.next('malformed parameters').raw };
}

export function parsePublicKey(raw: Uint8Array): PublicKey {
  const info = new DerReader(raw, 'malformed spki').enter();
  const { id, parameters } = readIdentifier(info.enter(Tag.sequence, 'malformed public key algorithm identifier'));
  const { bytes } = info.bitString('malformed subjectPublicKey');
  const type = keyTypes[id];
  if (type === 'RSA') {
    if (hex(parameters) !== NULL) {
      throw x509Error('RSA key missing NULL parameters');
    }
    const numbers = new DerReader(bytes, 'invalid RSA public key').enter();
    const modulus = numbers.integer('invalid RSA modulus');
    const exponent = numbers.integer('invalid RSA public exponent');
    if (BigInt.asIntN(64, exponent) !== exponent) {
      throw x509Error('invalid RSA public exponent');
    }
    if (modulus <= 0n) {
      throw x509Error('RSA modulus is not a positive number');
    }
    if (exponent <= 0n) {
      throw x509Error('RSA public exponent is not a positive number');
    }
    return { type, raw, value: modulus.toString(16), rsa: { modulus, exponent, bits: modulus.toString(2).length } };
  }
  if (type === 'ECDSA') {
    const curve = curves[new DerReader(parameters, 'invalid ECDSA parameters').objectIdentifier()];
    if (curve === undefined) {
      throw x509Error('unsupported elliptic curve');
    }
    checkPoint(curve, bytes);
  }
  if (type === 'Ed25519') {
    if (parameters.length > 0) {
      throw x509Error('Ed25519 key encoded with illegal parameters');
    }
    if (bytes.length !== ED25519_KEY_BYTES) {
      throw x509Error('wrong Ed25519 public key size');
    }
  }
  return { type, raw, value: hex(bytes) };
}

/** @param fields those of an AlgorithmIdentifier */
export function readAlgorithm(fields: DerReader): SignatureAlgorithm | undefined {
  const { id, parameters } = readIdentifier(fields);
  if (id === PSS) {
    return pssAlgorithm(parameters);
  }
  const algorithm = algorithms[id];
  if (algorithm?.keyType === 'Ed25519' && parameters.length > 0) {
    return undefined;
  }
  return algorithm;
}

function pssAlgorithm(parameters: Uint8Array): SignatureAlgorithm | undefined {
  try {
    const fields = new DerReader(parameters, 'malformed parameters').enter();
    const digest = readIdentifier(fields.enter(Tag.explicit).enter());
    const mask = readIdentifier(fields.enter(Tag.explicit + 1).enter());
    const maskDigest = readIdentifier(new DerReader(mask.parameters, 'malformed parameters').enter());
    const saltBytes = fields.enter(Tag.explicit + 2).integer();
    const trailer = fields.has(Tag.explicit + 3) ? fields.enter(Tag.explicit + 3).integer() : 1n;
    const known = pssHashes[digest.id];
    const isPlain = [digest, maskDigest].every(
      ({ id, parameters }) => id === digest.id && ['', NULL].includes(hex(parameters)),
    );
    const isKnown = isPlain && mask.id === MGF1 && trailer === 1n && known?.saltBytes === saltBytes;
    return isKnown ? { keyType: 'RSA', hash: known.hash, isPss: true } : undefined;
  } catch {
    // As in Go, malformed parameters make an unknown algorithm, not a malformed certificate.
    return undefined;
  }
}

export function encodeAlgorithm({ keyType, hash }: SignatureAlgorithm): Uint8Array {
  const found = Object.entries(algorithms).find(([, known]) => known.keyType === keyType && known.hash === hash);
  const id = objectIdentifier(found?.[0] ?? '');
  return keyType === 'RSA' ? sequence(id, encode(Tag.null)) : sequence(id);
}

/** Go's error unless `key` made the signature. It allows SHA-1 in requests, but not in certificates. */
export function signatureProblem(
  signed: Signed,
  key: PublicKey,
  check: CheckSignature,
  allowsSha1: boolean,
): string | undefined {
  const { algorithm } = signed;
  if (algorithm === undefined || key.type === undefined) {
    return 'x509: cannot verify signature: algorithm unimplemented';
  }
  const { keyType, hash } = algorithm;
  if (hash === 'MD5' || (hash === 'SHA1' && !allowsSha1)) {
    const name = keyType === 'RSA' ? `${hash}-RSA` : `ECDSA-${hash}`;
    return `x509: cannot verify signature: insecure algorithm ${name}`;
  }
  if (keyType !== key.type) {
    const goType = `${key.type === 'Ed25519' ? '' : '*'}${key.type.toLowerCase()}.PublicKey`;
    return `x509: signature algorithm specifies an ${keyType} public key, but have public key of type ${goType}`;
  }
  const problem = rsaKeyProblem(key);
  if (problem !== undefined) {
    return problem;
  }
  if (check({ ...signed, algorithm }, key)) {
    return undefined;
  }
  return keyType === 'RSA' ? 'crypto/rsa: verification error' : `x509: ${keyType} verification failure`;
}

/** Why Go verifies no signature with this key. OpenSSL takes any exponent, and a long one makes each check slow. */
export function rsaKeyProblem({ rsa }: PublicKey): string | undefined {
  if (rsa === undefined) {
    return undefined;
  }
  const { modulus, exponent, bits } = rsa;
  if (bits < RSA_BITS_MIN) {
    return `crypto/rsa: ${bits}-bit keys are insecure (see https://go.dev/pkg/crypto/rsa#hdr-Minimum_key_size)`;
  }
  if (modulus % 2n === 0n) {
    return 'crypto/rsa: public modulus is even';
  }
  if (exponent < 2n) {
    return 'crypto/rsa: public exponent too small or negative';
  }
  if (exponent % 2n === 0n) {
    return 'crypto/rsa: public exponent is even';
  }
  return exponent > RSA_EXPONENT_MAX ? 'crypto/rsa: public exponent too large' : undefined;
}
