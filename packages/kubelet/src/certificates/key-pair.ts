import { createPrivateKey, X509Certificate } from 'node:crypto';
import { canonicalIp } from '@wherry/formats';
import type { CertificateInfo } from './plan/rotation.ts';

/** A certificate and its key, as PEM. */
export interface Pair {
  readonly cert: string;
  readonly key: string;
}

/** A parsed pair whose key matches its certificate. */
export interface ParsedKeyPair extends Pair {
  readonly info: CertificateInfo;
}

/** @throws when either part cannot be parsed, or the key does not match */
export function readPair(pair: Pair): ParsedKeyPair {
  const certificate = new X509Certificate(pair.cert);
  if (!certificate.checkPrivateKey(createPrivateKey(pair.key)))
    throw new Error('the key does not belong to the certificate');
  const subject = certificate.subject.split('\n');
  const all = (name: string): readonly string[] =>
    subject.filter((line) => line.startsWith(`${name}=`)).map((line) => line.slice(name.length + 1));
  const names = certificate.subjectAltName?.split(', ') ?? [];
  return {
    ...pair,
    info: {
      commonName: all('CN')[0] ?? '',
      organizations: all('O'),
      // Node prints IPv6 addresses uncompressed.
      ipAddresses: names
        .filter((name) => name.startsWith('IP Address:'))
        .map((name) => canonicalIp(name.slice('IP Address:'.length))),
      notBeforeMs: Date.parse(certificate.validFrom),
      notAfterMs: Date.parse(certificate.validTo),
    },
  };
}

const certificateBlock = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----\n?/g;
const keyBlock = /-----BEGIN (?:[A-Z]+ )?PRIVATE KEY-----[\s\S]+?-----END (?:[A-Z]+ )?PRIVATE KEY-----\n?/;

/** Splits a PEM file into certificates and key. @throws when either is missing */
export function splitPair(pem: string): Pair {
  const cert = pem.match(certificateBlock)?.join('');
  const key = keyBlock.exec(pem)?.[0];
  if (cert === undefined || key === undefined) throw new Error('it does not hold a certificate and its key');
  return { cert, key };
}
