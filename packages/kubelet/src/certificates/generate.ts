// Generates keys, signing requests and self-signed certificates. The X.509 library is large and rarely needed, so this
// module is imported on demand. The library needs reflect-metadata for its dependency injection.
import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import type { Random } from '@wherry/daemon';
import type { Pair } from './key-pair.ts';
import type { CertificateTemplate } from './plan/rotation.ts';

const curve = { name: 'ECDSA', namedCurve: 'P-256' } as const;
const signature = { name: 'ECDSA', hash: 'SHA-256' } as const;
const YEAR_MS = 365 * 24 * 3_600_000;
/** Certificates are backdated, for hosts whose clocks are behind. */
const CLOCK_SKEW_MS = 5 * 60_000;
const SERIAL_BYTES = 16;

/** A new key, and a PKCS#10 request for it (PEM). */
export async function newRequest(
  template: CertificateTemplate,
): Promise<{ readonly request: string; readonly key: string }> {
  const keys = await newKeys();
  const request = await x509.Pkcs10CertificateRequestGenerator.create({
    name: subjectOf(template),
    keys,
    signingAlgorithm: signature,
    extensions: altNameExtensions(template),
  });
  return { request: `${request.toString('pem')}\n`, key: await keyPem(keys) };
}

/** The serving certificate that a node uses until the cluster has signed one. */
export async function newSelfSigned(template: CertificateTemplate, nowMs: number, random: Random): Promise<Pair> {
  const keys = await newKeys();
  const serial = random.bytes(SERIAL_BYTES);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: Buffer.from(serial.with(0, ((serial[0] ?? 0) & 0x7f) | 0x40)).toString('hex'),
    name: subjectOf(template),
    keys,
    notBefore: new Date(nowMs - CLOCK_SKEW_MS),
    notAfter: new Date(nowMs + YEAR_MS),
    signingAlgorithm: signature,
    extensions: [
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      ...altNameExtensions(template),
    ],
  });
  return { cert: `${certificate.toString('pem')}\n`, key: await keyPem(keys) };
}

function subjectOf({ organization, commonName }: CertificateTemplate): x509.JsonName {
  return [{ O: [organization] }, { CN: [commonName] }];
}

function altNameExtensions({ ipAddresses }: CertificateTemplate): x509.Extension[] {
  if (ipAddresses.length === 0) return [];
  return [new x509.SubjectAlternativeNameExtension(ipAddresses.map((value) => ({ type: 'ip', value })))];
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(curve, true, ['sign', 'verify']);
}

async function keyPem(keys: webcrypto.CryptoKeyPair): Promise<string> {
  return `${x509.PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY')}\n`;
}
