// Certificates are encoded here (RFC 5280, section 4.1). With @peculiar/x509, those of a new cluster took 400 ms.
import {
  createHash,
  createPrivateKey,
  generateKeyPair,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from 'node:crypto';
import { promisify } from 'node:util';
import { parseIp } from '@wherry/formats';
import type { CertificateSpec } from './certificate-specs.ts';
import type { Pair } from './check-certificate.ts';
import { children, directoryString, encode, objectIdentifier, sequence, Tag, time } from './der.ts';

export const AUTHORITY_DAYS = 3650;
export const CERTIFICATE_DAYS = 365;
/** notBefore is backdated by this much, for hosts whose clocks are behind. */
const CLOCK_SKEW_MS = 5 * 60_000;
const DAY_MS = 24 * 3_600_000;
const SERIAL_BYTES = 16;
const CURVE = 'prime256v1';
/** A P-256 public key ends with its point: the byte 4 and both coordinates. */
const POINT_BYTES = 65;

const identifiers = {
  ecdsaWithSha256: '1.2.840.10045.4.3.2',
  commonName: '2.5.4.3',
  organization: '2.5.4.10',
  subjectKeyIdentifier: '2.5.29.14',
  keyUsage: '2.5.29.15',
  subjectAltName: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKeyIdentifier: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
  server: '1.3.6.1.5.5.7.3.1',
  client: '1.3.6.1.5.5.7.3.2',
} as const;
type Identifier = keyof typeof identifiers;
const identifier = (name: Identifier): Buffer => objectIdentifier(identifiers[name]);

/** Bit strings: the number of unused bits, then the bits. */
const keyUsages = {
  /** digitalSignature, keyCertSign and cRLSign. */
  authority: [1, 0b1000_0110],
  /** digitalSignature and keyEncipherment. */
  leaf: [5, 0b1010_0000],
} as const;

/** A CA: its subject and public key in DER, and its private key. */
export interface Issuer {
  readonly subject: Buffer;
  readonly publicKey: Buffer;
  readonly key: KeyObject;
}

/** @throws Error unless the pair is readable and has a P-256 key */
export function loadIssuer(pair: Pair): Issuer {
  const key = createPrivateKey(pair.key);
  if (key.asymmetricKeyDetails?.namedCurve !== CURVE)
    throw new Error('Cannot sign with an authority whose key is not ECDSA P-256');
  const [signed] = children(new X509Certificate(pair.cert).raw);
  // After the optional version: serial number, algorithm, issuer, validity, subject and public key.
  const [, , , , subject, publicKey] = signed ? children(signed).filter(([tag]) => tag !== Tag.explicit) : [];
  if (subject === undefined || publicKey === undefined) throw new Error('Cannot read the certificate of an authority');
  return { subject, publicKey, key };
}

/** Generates a key and issues a certificate for it. Without `issuer` the result is a self-signed CA. */
export function issue(
  spec: CertificateSpec,
  issuer: Issuer | undefined,
  nowMs: number,
  validityMs = (issuer === undefined ? AUTHORITY_DAYS : CERTIFICATE_DAYS) * DAY_MS,
  keys = generateKeyPairSync('ec', { namedCurve: CURVE }),
): Pair {
  const publicKey = keys.publicKey.export({ type: 'spki', format: 'der' });
  const subject = subjectOf(spec);
  const signer = issuer ?? { subject, publicKey, key: keys.privateKey };
  const algorithm = sequence(identifier('ecdsaWithSha256'));
  const signed = sequence(
    // Version 3.
    encode(Tag.explicit, encode(Tag.integer, [2])),
    encode(Tag.integer, newSerialNumber()),
    algorithm,
    signer.subject,
    sequence(time(nowMs - CLOCK_SKEW_MS), time(nowMs + validityMs)),
    subject,
    publicKey,
    encode(Tag.explicit + 3, sequence(...extensions(spec, issuer === undefined, publicKey, signer.publicKey))),
  );
  const certificate = sequence(signed, algorithm, encode(Tag.bitString, [0], sign('sha256', signed, signer.key)));
  const lines = certificate.toString('base64').replace(/.{1,64}/g, '$&\n');
  return {
    cert: `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`,
    key: keys.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

function subjectOf({ organizations, commonName }: CertificateSpec): Buffer {
  const attribute = (name: Identifier, text: string): Buffer =>
    encode(Tag.set, sequence(identifier(name), directoryString(text)));
  return sequence(...organizations.map((name) => attribute('organization', name)), attribute('commonName', commonName));
}

function extensions(spec: CertificateSpec, isAuthority: boolean, key: Buffer, signerKey: Buffer): readonly Buffer[] {
  const yes = encode(Tag.boolean, [0xff]);
  const critical = (name: Identifier, value: Buffer) => sequence(identifier(name), yes, encode(Tag.octetString, value));
  const optional = (name: Identifier, value: Buffer) => sequence(identifier(name), encode(Tag.octetString, value));
  const names = [
    ...spec.dnsNames.map((name) => encode(Tag.implicit + 2, Buffer.from(name))),
    ...spec.ipAddresses.map((address) => encode(Tag.implicit + 7, addressBytes(address))),
  ];
  return [
    critical('basicConstraints', isAuthority ? sequence(yes) : sequence()),
    critical('keyUsage', encode(Tag.bitString, isAuthority ? keyUsages.authority : keyUsages.leaf)),
    optional('subjectKeyIdentifier', encode(Tag.octetString, keyIdentifier(key))),
    optional('authorityKeyIdentifier', sequence(encode(Tag.implicit, keyIdentifier(signerKey)))),
    ...(spec.usages.length > 0 ? [optional('extendedKeyUsage', sequence(...spec.usages.map(identifier)))] : []),
    ...(names.length > 0 ? [optional('subjectAltName', sequence(...names))] : []),
  ];
}

function addressBytes(address: string): readonly number[] {
  const bytes = parseIp(address);
  if (bytes === undefined) throw new Error(`Cannot put "${address}" into a certificate: it is not an IP address`);
  return bytes;
}

/** RFC 5280, section 4.2.1.2, method 1. */
function keyIdentifier(publicKey: Buffer): Buffer {
  return createHash('sha1').update(publicKey.subarray(-POINT_BYTES)).digest();
}

/** A positive, unpredictable serial number (RFC 5280, section 4.1.2.2). */
function newSerialNumber(): Buffer {
  const bytes = randomBytes(SERIAL_BYTES);
  bytes[0] = ((bytes[0] ?? 0) & 0x7f) | 0x40;
  return bytes;
}

/** A key pair for signing service account tokens: RSA, because RS256 is all that every OpenID Connect client accepts. */
export async function newSigningKeys(): Promise<{ readonly key: string; readonly pub: string }> {
  const { privateKey, publicKey } = await promisify(generateKeyPair)('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  return { key: privateKey, pub: publicKey };
}
