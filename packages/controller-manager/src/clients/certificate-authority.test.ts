import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { newPrivateKey, seededRandom, signerOf } from '@wherry/daemon';
import { createCertificate, createRequest, parseCertificates, parseRequest } from '@wherry/formats';
import { expect, it } from 'vitest';
import { nodeCryptography } from '../runtime/node-cryptography.ts';
import { CertificateAuthority } from './certificate-authority.ts';

const DAY_MS = 86_400_000;
const NOW_MS = Date.UTC(2025, 5, 1);

function newAuthority(key = newPrivateKey()) {
  const signer = signerOf(key);
  const subject = { commonName: '"test-ca"', organizations: [] };
  const fields = {
    serialNumber: new Uint8Array(16),
    subject,
    names: {},
    publicKey: signer.publicKey,
    usages: [],
    isAuthority: true,
  };
  const cert = createCertificate({ ...fields, notBeforeMs: NOW_MS - DAY_MS, notAfterMs: NOW_MS + 10 * DAY_MS }, signer);
  return {
    own: new X509Certificate(cert),
    authority: new CertificateAuthority({ cert, key }, seededRandom(1), nodeCryptography),
  };
}

const requestFor = (commonName, organization) =>
  parseRequest(
    createRequest(
      { commonName, organizations: [organization] },
      { dnsNames: ['me.example'] },
      signerOf(newPrivateKey()),
    ),
  );

it.each([
  ['ec', { namedCurve: 'secp384r1' }],
  ['rsa', { modulusLength: 1024 }],
  ['ed25519', {}],
])('signs a request with an %s key, and caps the lifetime at the expiry of the CA', (type, options) => {
  const { own, authority } = newAuthority(
    generateKeyPairSync(type, options).privateKey.export({ type: 'pkcs8', format: 'pem' }),
  );
  const certificate = new X509Certificate(
    authority.sign(requestFor('me', 'team'), ['digital signature', 'client auth'], NOW_MS, 365 * DAY_MS),
  );
  expect(certificate.checkIssued(own)).toBe(true);
  expect(certificate.verify(own.publicKey)).toBe(true);
  expect(certificate.subject).toBe('O=team\nCN=me');
  expect(certificate.subjectAltName).toBe('DNS:me.example');
  expect(certificate.keyUsage).toEqual(['1.3.6.1.5.5.7.3.2']);
  expect(Date.parse(certificate.validTo)).toBe(NOW_MS + 10 * DAY_MS);
});

it('signs the names that were checked, with their quotes', () => {
  const pem = newAuthority().authority.sign(requestFor('system:node:x"admin"', '"system:masters"'), [], NOW_MS, DAY_MS);
  expect(parseCertificates(pem)[0].subject).toMatchObject({
    commonName: 'system:node:x"admin"',
    organizations: ['"system:masters"'],
  });
});

it('refuses a request that its key has not signed, and signs nothing once it has expired', () => {
  const { authority } = newAuthority();
  const request = requestFor('me', 'team');
  const stolen = { ...request, publicKey: requestFor('me', 'team').publicKey };
  expect(() => authority.sign(stolen, [], NOW_MS, DAY_MS)).toThrow('x509: ECDSA verification failure');
  expect(() => authority.sign(request, [], NOW_MS + 11 * DAY_MS, DAY_MS)).toThrow('the signer has expired');
});
