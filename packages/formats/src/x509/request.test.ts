import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { expect, it } from 'vitest';
import { parseRequest } from './request.ts';

async function requestFor(name, algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }) {
  const keys = await webcrypto.subtle.generateKey(algorithm, false, ['sign', 'verify']);
  const request = await x509.Pkcs10CertificateRequestGenerator.create({ name, keys, signingAlgorithm: algorithm });
  return request.toString('pem');
}

const rsa = { name: 'RSASSA-PKCS1-v1_5', modulusLength: 2048, publicExponent: Uint8Array.of(1, 0, 1), hash: 'SHA-256' };

it.each([undefined, rsa, { name: 'Ed25519' }])('reads the user and the groups (key %#)', async (algorithm) => {
  const { subject } = parseRequest(await requestFor('O=dev, O=ops, CN=me', algorithm));
  expect(subject).toMatchObject({ commonName: 'me', organizations: ['dev', 'ops'] });
});

it('takes the last of several common names', async () => {
  expect(parseRequest(await requestFor('CN=first, CN=last')).subject.commonName).toBe('last');
});

it('decodes a group that is encoded as a BMPString', async () => {
  const name = new x509.Name([{ O: [{ bmpString: 'system:masters' }] }]);
  expect(parseRequest(await requestFor(name)).subject.organizations).toEqual(['system:masters']);
});

it('rejects other PEM blocks and malformed DER', () => {
  const block = (type, body) => `-----BEGIN ${type}-----\n${body}\n-----END ${type}-----\n`;
  expect(() => parseRequest(block('CERTIFICATE', 'MAA='))).toThrow('PEM block type must be');
  expect(() => parseRequest(block('CERTIFICATE REQUEST', 'bm8='))).toThrow('malformed certificate request');
  expect(() => parseRequest(block('CERTIFICATE REQUEST', 'MAA='))).toThrow();
});
