// The arithmetic of certificates, which `@wherry/formats` leaves to the platform.
import {
  constants,
  createPrivateKey,
  createPublicKey,
  generateKeyPair,
  generateKeyPairSync,
  type KeyObject,
  sign,
  verify,
} from 'node:crypto';
import { promisify } from 'node:util';
import {
  type CheckSignature,
  firstPrivateKey,
  type KeyPair,
  parseKeyPair,
  parsePublicKey,
  type SignatureAlgorithm,
  type Signer,
} from '@wherry/formats';

/** Go signs with the hash that fits the curve. */
const curveHashes: Readonly<Record<string, 'SHA384' | 'SHA512'>> = { secp384r1: 'SHA384', secp521r1: 'SHA512' };

export const checkSignature: CheckSignature = ({ signedBytes, signature, algorithm }, { raw }) => {
  const pss = algorithm.isPss && {
    padding: constants.RSA_PKCS1_PSS_PADDING,
    saltLength: algorithm.hasAnySalt ? constants.RSA_PSS_SALTLEN_AUTO : constants.RSA_PSS_SALTLEN_DIGEST,
  };
  try {
    const key = { key: Buffer.from(raw), format: 'der', type: 'spki', ...pss } as const;
    return verify(algorithm.hash, signedBytes, key, signature);
  } catch {
    // OpenSSL cannot load the key, such as a point that is not on its curve. That key has signed nothing.
    return false;
  }
};

function derivePoint(pem: string): string {
  return parsePublicKey(createPublicKey(pem).export({ type: 'spki', format: 'der' })).value;
}

/**
 * A certificate with its private key, checked as Go checks them.
 * @throws Error with Go's message
 */
export function loadKeyPair(certPem: string, keyPem: string): KeyPair {
  return parseKeyPair(certPem, keyPem, derivePoint);
}

/**
 * The first private key of a PEM text, checked as Go checks it.
 * @throws Error with client-go's message
 */
export function loadPrivateKey(text: string): KeyObject {
  return createPrivateKey(firstPrivateKey(text, derivePoint).pem);
}

/** A new ECDSA P-256 key, as PEM. */
export function newPrivateKey(): string {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/** A new RSA key of 2048 bits, as PEM. It takes about a tenth of a second. */
export function newRsaKey(): string {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/**
 * A new key, as PEM. An RSA key can take seconds, in which other work goes on.
 * @param type a `keyType` of a pod's certificate, such as `ED25519`, `ECDSAP256` or `RSA3072`
 * @throws Error for another type
 */
export async function newKeyOfType(type: string): Promise<string> {
  const generate = promisify(generateKeyPair);
  const generators: Readonly<Record<string, () => Promise<{ readonly privateKey: KeyObject }>>> = {
    RSA3072: () => generate('rsa', { modulusLength: 3072 }),
    RSA4096: () => generate('rsa', { modulusLength: 4096 }),
    ECDSAP256: () => generate('ec', { namedCurve: 'P-256' }),
    ECDSAP384: () => generate('ec', { namedCurve: 'P-384' }),
    ECDSAP521: () => generate('ec', { namedCurve: 'P-521' }),
    ED25519: () => generate('ed25519', {}),
  };
  const pair = await generators[type]?.();
  if (pair === undefined) {
    throw new Error(`unknown key type "${type}"`);
  }
  return pair.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/** @throws Error unless the PEM text holds an RSA, ECDSA or Ed25519 key */
export function signerOf(pem: string): Signer {
  const key = loadPrivateKey(pem);
  const algorithms: Readonly<Record<string, SignatureAlgorithm>> = {
    rsa: { keyType: 'RSA', hash: 'SHA256' },
    ec: { keyType: 'ECDSA', hash: curveHashes[key.asymmetricKeyDetails?.namedCurve ?? ''] ?? 'SHA256' },
    ed25519: { keyType: 'Ed25519' },
  };
  const algorithm = algorithms[key.asymmetricKeyType ?? ''];
  if (algorithm === undefined) {
    throw new Error(`Cannot sign with a key of type ${key.asymmetricKeyType}`);
  }
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'der' });
  return { algorithm, publicKey, sign: (bytes) => sign(algorithm.hash, bytes, key) };
}
