import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { expect, it } from 'vitest';
import { parseCertificateRequest } from './certificate-request.ts';

async function requestFor(name, algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }) {
  const keys = await webcrypto.subtle.generateKey(algorithm, false, ['sign', 'verify']);
  const request = await x509.Pkcs10CertificateRequestGenerator.create({ name, keys, signingAlgorithm: algorithm });
  return request.toString('pem');
}

const rsa = { name: 'RSASSA-PKCS1-v1_5', modulusLength: 2048, publicExponent: Uint8Array.of(1, 0, 1), hash: 'SHA-256' };

it.each([undefined, rsa, { name: 'Ed25519' }])('reads the user and the groups (key %#)', async (algorithm) => {
  const parsed = await parseCertificateRequest(await requestFor('O=dev, O=ops, CN=me', algorithm));
  expect(parsed).toMatchObject({ commonName: 'me', organizations: ['dev', 'ops'] });
});

it('takes the last of several common names', async () => {
  expect((await parseCertificateRequest(await requestFor('CN=first, CN=last'))).commonName).toBe('last');
});

it('decodes a group that is encoded as a BMPString', async () => {
  const name = new x509.Name([{ O: [{ bmpString: 'system:masters' }] }]);
  expect((await parseCertificateRequest(await requestFor(name))).organizations).toEqual(['system:masters']);
});

it('rejects other PEM blocks and malformed DER', async () => {
  const block = (type, body) => `-----BEGIN ${type}-----\n${body}\n-----END ${type}-----\n`;
  await expect(parseCertificateRequest(block('CERTIFICATE', 'MAA='))).rejects.toThrow('PEM block type must be');
  await expect(parseCertificateRequest(block('CERTIFICATE REQUEST', 'bm8='))).rejects.toThrow(
    'malformed certificate request',
  );
  await expect(parseCertificateRequest(block('CERTIFICATE REQUEST', 'MAA='))).rejects.toThrow();
});
