// The keys of a simulated cluster. They follow from the seed, and their signatures are deterministic (RFC 6979).
import { p256 } from '@noble/curves/nist.js';
import { sha256 as sha256OfBytes } from '@noble/hashes/sha2.js';
import type { TokenKeys } from '@wherry/apiserver';
import {
  base64url,
  createCertificate,
  decodePem,
  der,
  encodePem,
  SERIAL_BYTES,
  type Signer,
  sha256,
} from '@wherry/formats';
import { FIRST_DAY_MS } from '../time/timeline.ts';

const P256 = '1.2.840.10045.3.1.7';
const EC_PUBLIC_KEY = '1.2.840.10045.2.1';
const KEY_BYTES = 32;
/** In the DER of `derivedKey`, the key follows two headers and the version. */
const KEY_OFFSET = 7;
/** Ten years, as in a real cluster. */
const AUTHORITY_MS = 3650 * 86_400_000;

/** The files of the cluster's CA and of the key of service account tokens. */
export function keyFiles(seed: number): Readonly<Record<string, string>> {
  const key = derivedKey(`CA ${seed}`);
  return { 'ca.key': key, 'ca.crt': selfSigned('kubernetes', key, seed), 'sa.key': derivedKey(`tokens ${seed}`) };
}

/** Makes the certificate of an experiment's webhook. Simulated connections have no TLS, so nothing verifies it. */
export function serviceCertificate(dnsName: string): { cert: string; key: string; ca: string } {
  const key = derivedKey(`service ${dnsName}`);
  const cert = selfSigned(dnsName, key, 0);
  return { cert, key, ca: cert };
}

function selfSigned(commonName: string, key: string, seed: number): string {
  const signer = signerOf(key);
  const template = {
    serialNumber: sha256(`serial number ${seed}`).subarray(0, SERIAL_BYTES),
    subject: { commonName, organizations: [] },
    names: {},
    publicKey: signer.publicKey,
    notBeforeMs: FIRST_DAY_MS,
    notAfterMs: FIRST_DAY_MS + AUTHORITY_MS,
    usages: ['digital signature', 'cert sign'],
    isAuthority: true,
  };
  return createCertificate(template, signer);
}

/** A P-256 key as PEM (RFC 5915). */
function derivedKey(phrase: string): string {
  const { encode, Tag } = der;
  const curve = encode(Tag.explicit, der.objectIdentifier(P256));
  return encodePem(
    'EC PRIVATE KEY',
    der.sequence(encode(Tag.integer, [1]), encode(Tag.octetString, sha256(phrase)), curve),
  );
}

/** @param pem one of `keyFiles` */
function readKey(pem: string): { secret: Uint8Array; point: Uint8Array; publicKey: Uint8Array } {
  const secret = decodePem(pem)[0]?.bytes.subarray(KEY_OFFSET, KEY_OFFSET + KEY_BYTES) ?? new Uint8Array();
  const point = p256.getPublicKey(secret, false);
  const algorithm = der.sequence(der.objectIdentifier(EC_PUBLIC_KEY), der.objectIdentifier(P256));
  return { secret, point, publicKey: der.sequence(algorithm, der.encode(der.Tag.bitString, [0], point)) };
}

export function signerOf(pem: string): Signer {
  const { secret, publicKey } = readKey(pem);
  const sign = (bytes: Uint8Array) => p256.sign(bytes, secret, { format: 'der' });
  return { algorithm: { keyType: 'ECDSA', hash: 'SHA256' }, publicKey, sign };
}

export function tokenKeys(pem: string): TokenKeys {
  const { secret, point, publicKey } = readKey(pem);
  const x = base64url(point.subarray(1, -KEY_BYTES));
  const y = base64url(point.subarray(-KEY_BYTES));
  const header = { alg: 'ES256', kid: base64url(sha256OfBytes(publicKey)) };
  const verify = async (token: string): Promise<void> => {
    const dot = token.lastIndexOf('.');
    const signed = Buffer.from(token.slice(0, dot));
    const signature = Buffer.from(token.slice(dot + 1), 'base64');
    if (signature.length !== 2 * KEY_BYTES || !p256.verify(signature, signed, point, { lowS: false })) {
      throw new Error('signature verification failed');
    }
  };
  return {
    sign(claims) {
      const signed = `${base64url(JSON.stringify(header))}.${base64url(JSON.stringify(claims))}`;
      return `${signed}.${base64url(p256.sign(Buffer.from(signed), secret))}`;
    },
    verifying: [{ jwk: { kty: 'EC', x, y, crv: 'P-256', use: 'sig', ...header }, verify }],
  };
}
