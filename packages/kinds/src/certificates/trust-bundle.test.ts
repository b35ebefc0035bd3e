import { expect, it } from 'vitest';
import type { ErrorList } from '../validation/errors.ts';
import { validateTrustBundle } from './trust-bundle.ts';

/** A CA certificate, valid until 2126. */
const body =
  'MIIBODCB66ADAgECAhQdB8WRhST/uEdbZ8X2VHLudPLSYjAFBgMrZXAwETEPMA0GA1UEAwwGb3JhY2xlMCAXDTI2MTIyMzAxMTUyM1oYDzIxMjYxMTI5MDExNTIzWjARMQ8wDQYDVQQDDAZvcmFjbGUwKjAFBgMrZXADIQAxsjuaxhIgCR+TwmTPEv0uv7csbNOUo9qSYAal24Lf5qNTMFEwHQYDVR0OBBYEFPwrHX5nxbgpRAEvN++tXCtFN6sUMB8GA1UdIwQYMBaAFPwrHX5nxbgpRAEvN++tXCtFN6sUMA8GA1UdEwEB/wQFMAMBAf8wBQYDK2VwA0EAe8eH7jgISOx4Zcv6PxKUsBLV/RPRLEdbQUrnr5oNlyP7y2W2TjVtOwsM5hkq2fEo4bdybE5AlUqueX0r0+w2CA==';
const pem = (type = 'CERTIFICATE', text = body): string => `-----BEGIN ${type}-----\n${text}\n-----END ${type}-----\n`;

const noReporter = Buffer.from(Buffer.from(body, 'base64').toString('hex').replace('30030101ff', '3003010100'), 'hex');

/** The errors are the official kube-apiserver's. */
it.each([
  ['one authority', pem(), []],
  ['text around it', `About it:\n${pem()}\nThe end`, []],
  ['nothing', '', ['at least one trust anchor must be provided']],
  ['text that is not PEM', 'x', ['at least one trust anchor must be provided']],
  ['one authority twice', pem() + pem(), ['duplicate trust anchor (indices [0 1])']],
  ['a key', pem('PRIVATE KEY'), ['entry 0 has bad block type: PRIVATE KEY']],
  ['headers', pem('CERTIFICATE', `a: b\n\n${body}`), ['entry 0 has PEM block headers']],
  ['who may not sign', pem('CERTIFICATE', noReporter.toString('base64')), ['entry 0 does not have the CA bit set']],
  ['other bytes', pem() + pem('CERTIFICATE', 'AAAA'), ['entry 1 does not parse as X.509']],
])('a trust bundle of %s', (_name, bundle, expected) => {
  const errors: ErrorList = [];
  validateTrustBundle(errors, bundle, 'spec.trustBundle');
  expect(errors.map(({ message }) => message)).toEqual(
    expected.map((detail) => `Invalid value: "<value omitted>": ${detail}`),
  );
});
