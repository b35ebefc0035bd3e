// @peculiar/x509 needs reflection metadata, which must be installed before it loads.
import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import type { CertificateSpec } from './certificate-specs.ts';
import type { Pair } from './check-certificate.ts';

export const AUTHORITY_DAYS = 3650;
export const CERTIFICATE_DAYS = 365;
/** notBefore is backdated by this much, for hosts whose clocks are behind. */
const CLOCK_SKEW_MS = 5 * 60_000;
const DAY_MS = 24 * 3_600_000;
const SERIAL_BYTES = 16;

const curve = { name: 'ECDSA', namedCurve: 'P-256' } as const;
const signature = { name: 'ECDSA', hash: 'SHA-256' } as const;
const tokenKey = {
  name: 'RSASSA-PKCS1-v1_5',
  modulusLength: 2048,
  publicExponent: new Uint8Array([1, 0, 1]),
  hash: 'SHA-256',
} as const;

/** A CA certificate and its private key. */
export interface Issuer {
  readonly certificate: x509.X509Certificate;
  readonly key: webcrypto.CryptoKey;
}

export async function loadIssuer(pair: Pair): Promise<Issuer> {
  const [der] = x509.PemConverter.decode(pair.key);
  if (der === undefined) throw new Error('Cannot read an authority: its key file holds no PEM block');
  return {
    certificate: new x509.X509Certificate(pair.cert),
    key: await webcrypto.subtle.importKey('pkcs8', der, curve, false, ['sign']),
  };
}

/** Generates a key and issues a certificate for it. Without `issuer` the result is a self-signed CA. */
export async function issue(
  spec: CertificateSpec,
  issuer: Issuer | undefined,
  nowMs: number,
  validityMs = (issuer === undefined ? AUTHORITY_DAYS : CERTIFICATE_DAYS) * DAY_MS,
): Promise<Pair> {
  const keys = await newKeys();
  const isAuthority = issuer === undefined;
  const extensions: x509.Extension[] = [
    new x509.BasicConstraintsExtension(isAuthority, undefined, true),
    new x509.KeyUsagesExtension(
      isAuthority
        ? x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign | x509.KeyUsageFlags.digitalSignature
        : x509.KeyUsageFlags.digitalSignature | x509.KeyUsageFlags.keyEncipherment,
      true,
    ),
    await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    await x509.AuthorityKeyIdentifierExtension.create(issuer?.certificate.publicKey ?? keys.publicKey),
  ];
  if (spec.usages.length > 0) {
    const purposes = { server: x509.ExtendedKeyUsage.serverAuth, client: x509.ExtendedKeyUsage.clientAuth };
    extensions.push(new x509.ExtendedKeyUsageExtension(spec.usages.map((usage) => purposes[usage])));
  }
  const names = [
    ...spec.dnsNames.map((value) => ({ type: 'dns' as const, value })),
    ...spec.ipAddresses.map((value) => ({ type: 'ip' as const, value })),
  ];
  if (names.length > 0) extensions.push(new x509.SubjectAlternativeNameExtension(names));
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: newSerialNumber(),
    subject: [...spec.organizations.map((name) => ({ O: [name] })), { CN: [spec.commonName] }],
    issuer: issuer?.certificate.subjectName.toJSON() ?? [{ CN: [spec.commonName] }],
    notBefore: new Date(nowMs - CLOCK_SKEW_MS),
    notAfter: new Date(nowMs + validityMs),
    publicKey: keys.publicKey,
    signingKey: issuer?.key ?? keys.privateKey,
    signingAlgorithm: signature,
    extensions,
  });
  return { cert: `${certificate.toString('pem')}\n`, key: await privatePem(keys.privateKey) };
}

/** A key pair for signing service account tokens: RSA, because RS256 is all that every OpenID Connect client accepts. */
export async function newSigningKeys(): Promise<{ readonly key: string; readonly pub: string }> {
  const keys = await webcrypto.subtle.generateKey(tokenKey, true, ['sign', 'verify']);
  const pub = x509.PemConverter.encode(await webcrypto.subtle.exportKey('spki', keys.publicKey), 'PUBLIC KEY');
  return { key: await privatePem(keys.privateKey), pub: `${pub}\n` };
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(curve, true, ['sign', 'verify']);
}

async function privatePem(key: webcrypto.CryptoKey): Promise<string> {
  return `${x509.PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', key), 'PRIVATE KEY')}\n`;
}

/** A positive, unpredictable serial number (RFC 5280, section 4.1.2.2). */
function newSerialNumber(): string {
  const bytes = webcrypto.getRandomValues(new Uint8Array(SERIAL_BYTES));
  bytes[0] = ((bytes[0] ?? 0) & 0x7f) | 0x40;
  return Buffer.from(bytes).toString('hex');
}

/** Decodes a DER PKCS#10 request. It is here because this module, and with it the library, is loaded lazily. */
export function decodeRequest(der: Uint8Array): x509.Pkcs10CertificateRequest {
  // The library would take bytes that do not start with a SEQUENCE for PEM, hex or base64 text, and decode them again.
  if (der[0] !== 0x30) throw new Error("asn1: structure error: tags don't match");
  return new x509.Pkcs10CertificateRequest(new Uint8Array(der));
}
