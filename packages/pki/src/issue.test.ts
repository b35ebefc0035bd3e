import 'reflect-metadata';
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { expect, test } from 'vitest';
import { authorities } from './certificate-specs.ts';
import { issue, loadIssuer } from './issue.ts';

const nowMs = Date.parse('2045-03-04T05:06:07.890Z');
const authority = issue(authorities[0], undefined, nowMs);
const spec = {
  name: 'x',
  commonName: 'system:node:jürgen_1',
  organizations: ['a', 'b'],
  signedBy: 'ca',
  usages: ['server', 'client'],
  dnsNames: Array.from({ length: 30 }, (_, index) => `name-${index}.example`),
  ipAddresses: ['10.0.0.1', 'fd00::1'],
} as const;

test('another library reads a certificate as its spec says, and encodes the same extensions', async () => {
  const { cert } = issue(spec, loadIssuer(authority), nowMs);
  const leaf = new x509.X509Certificate(cert);
  const ca = new x509.X509Certificate(authority.cert);
  expect([leaf.subject, leaf.issuer]).toEqual(['O=a+O=b, CN=system:node:jürgen_1', 'CN=kubernetes']);
  expect([leaf.notBefore, leaf.notAfter, ca.notAfter].map((date) => date.toISOString())).toEqual([
    '2045-03-04T05:01:07.000Z',
    '2046-03-04T05:06:07.000Z',
    '2055-03-02T05:06:07.000Z',
  ]);
  const { digitalSignature, keyEncipherment, keyCertSign, cRLSign } = x509.KeyUsageFlags;
  const hex = (extensions) => extensions.map(({ rawData }) => Buffer.from(rawData).toString('hex')).sort();
  expect(hex(leaf.extensions)).toEqual(
    hex([
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(digitalSignature | keyEncipherment, true),
      await x509.SubjectKeyIdentifierExtension.create(leaf.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(ca.publicKey),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth, x509.ExtendedKeyUsage.clientAuth]),
      new x509.SubjectAlternativeNameExtension([
        ...spec.dnsNames.map((value) => ({ type: 'dns', value })),
        ...spec.ipAddresses.map((value) => ({ type: 'ip', value })),
      ]),
    ]),
  );
  expect(hex(ca.extensions.slice(0, 2))).toEqual(
    hex([
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(digitalSignature | keyCertSign | cRLSign, true),
    ]),
  );
  expect(new X509Certificate(cert).verify(new X509Certificate(authority.cert).publicKey)).toBe(true);
});

test('an address that is none, and an authority with another key, are refused', () => {
  expect(() => issue({ ...spec, ipAddresses: ['host'] }, undefined, nowMs)).toThrow('"host" into a certificate');
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  expect(() => loadIssuer({ cert: authority.cert, key })).toThrow('private key type does not match');
});
