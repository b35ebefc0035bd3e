import type { CertificateSigningRequest } from '@wherry/api';
import { newPrivateKey, seededRandom, selfSignedPair } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import {
  durationMs,
  isOwnServingRequest,
  kubeletRequests,
  needsSigning,
  type RequestedSubject,
  retentionOf,
  reviewAgainMs,
  validationError,
} from './plan.ts';

const kubelet = 'kubernetes.io/kube-apiserver-client-kubelet';
const usages = ['digital signature', 'client auth'];
const requestOf = (
  spec: Partial<CertificateSigningRequest['spec']> = {},
  conditions: readonly string[] = [],
  certificate?: string,
): CertificateSigningRequest => ({
  metadata: { creationTimestamp: '2025-01-01T00:00:00Z' },
  spec: { request: '', signerName: kubelet, usages, username: 'system:node:n1', ...spec },
  status: {
    conditions: conditions.map((type) => ({ type, status: 'True', lastUpdateTime: '2025-01-01T10:00:00Z' })),
    ...(certificate && { certificate }),
  },
});
const subjectOf = (more: Partial<RequestedSubject> = {}): RequestedSubject => ({
  commonName: 'system:node:n1',
  organizations: ['system:nodes'],
  dnsNames: [],
  ipAddresses: [],
  emailAddresses: [],
  uris: [],
  ...more,
});

it('distinguishes renewals from bootstrap requests', () => {
  expect(kubeletRequests(requestOf(), subjectOf())).toEqual(['selfnodeclient', 'nodeclient']);
  expect(kubeletRequests(requestOf({ username: 'system:bootstrap:x' }), subjectOf())).toEqual(['nodeclient']);
  expect(kubeletRequests(requestOf({ signerName: 'kubernetes.io/legacy-unknown' }), subjectOf())).toEqual([]);
  expect(kubeletRequests(requestOf(), subjectOf({ organizations: ['system:masters'] }))).toEqual([]);
});

describe('a kubelet serving request', () => {
  const serving = { signerName: 'kubernetes.io/kubelet-serving', usages: ['digital signature', 'server auth'] };
  const known = { own: ['10.0.0.1', '10.0.0.9'], others: new Set(['10.0.0.9']) };
  const cases: readonly (readonly [
    string,
    Partial<CertificateSigningRequest['spec']>,
    Partial<RequestedSubject>,
    boolean,
  ])[] = [
    ['under its address', serving, { ipAddresses: ['10.0.0.1'] }, true],
    ['under an address that it does not say it has', serving, { ipAddresses: ['10.0.0.2'] }, false],
    ['under an address that is known as another’s', serving, { ipAddresses: ['10.0.0.1', '10.0.0.9'] }, false],
    ['under a name', serving, { ipAddresses: ['10.0.0.1'], dnsNames: ['n1'] }, false],
    ['under nothing', serving, {}, false],
    ['for another node', { ...serving, username: 'system:node:n2' }, { ipAddresses: ['10.0.0.1'] }, false],
    ['as a client too', { ...serving, usages: ['client auth', 'server auth'] }, { ipAddresses: ['10.0.0.1'] }, false],
    ['by another signer', {}, { ipAddresses: ['10.0.0.1'] }, false],
  ];
  it.each(cases)('%s', (_, spec, subject, expected) => {
    expect(isOwnServingRequest(requestOf(spec), subjectOf(subject), known)).toBe(expected);
  });
});

it.each([
  ['approved', ['Approved'], undefined, true],
  ['signed already', ['Approved'], 'cert', false],
  ['denied', ['Approved', 'Denied'], undefined, false],
  ['failed', ['Approved', 'Failed'], undefined, false],
  ['pending', [], undefined, false],
])('%s', (_, conditions, certificate, expected) => {
  expect(needsSigning(requestOf({}, conditions, certificate))).toBe(expected);
});

it('keeps requests for a while', () => {
  const at = (text: string) => Date.parse(text);
  expect(retentionOf(requestOf(), at('2025-01-01T23:00:00Z')).leftMs).toBe(3_600_000);
  expect(retentionOf(requestOf({}, ['Approved'], 'cert'), at('2025-01-01T10:30:00Z')).leftMs).toBe(1_800_000);
  expect(retentionOf(requestOf({}, ['Approved']), at('2025-01-02T09:00:00Z')).leftMs).toBe(3_600_000);
  expect(retentionOf(requestOf({}, ['Denied']), at('2025-01-01T12:00:00Z')).leftMs).toBe(0);
});

it('keeps a request no longer than its certificate is valid', () => {
  // It is valid for a year, from an hour before it is made.
  const { cert } = selfSignedPair(['a'], Date.parse('2024-01-02T11:10:00Z'), seededRandom(1), newPrivateKey());
  expect(retentionOf(requestOf({}, ['Approved'], btoa(cert)), Date.parse('2025-01-01T10:00:00Z'))).toEqual({
    leftMs: 600_000,
    why: 'the associated certificate is expired',
  });
});

it.each([
  ['as long as can be', undefined, 86_400, 86_400],
  ['ten minutes at least', 60, 86_400, 600],
  ['the requested time', 3600, 86_400, 3600],
  ['no more than can be', 10 ** 9, 86_400, 86_400],
  ['less than ten minutes if the cluster’s maximum is lower', 60, 30, 30],
])('a certificate is valid for %s', (_, expirationSeconds, secondsMax, expected) => {
  const request = requestOf(expirationSeconds === undefined ? {} : { expirationSeconds });
  expect(durationMs(request, secondsMax * 1000)).toBe(expected * 1000);
});

describe('a signer rejects, with upstream’s message,', () => {
  const serving = { signerName: 'kubernetes.io/kubelet-serving', usages: ['digital signature', 'server auth'] };
  const client = { signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
  const own = { ipAddresses: ['10.0.0.1'] };
  it.each<[string, Partial<CertificateSigningRequest['spec']>, Partial<RequestedSubject>, string | undefined]>([
    ['no server under its address', serving, own, undefined],
    ['no kubelet', {}, {}, undefined],
    ['no client of any name', client, { commonName: 'me', organizations: [] }, undefined],
    ['clients with names', {}, { dnsNames: ['x'] }, 'DNS subjectAltNames are not allowed'],
    ['clients of another name', {}, { commonName: 'admin' }, 'subject common name does not begin with system:node:'],
    ['other groups', serving, { ...own, organizations: ['dev'] }, 'subject organization is not system:nodes'],
    ['servers without address', serving, {}, 'DNS or IP subjectAltName is required'],
    [
      'a user name as the subject',
      serving,
      { ...own, commonName: 'me' },
      'subject common name does not begin with system:node:',
    ],
    [
      'other usages of kubelets',
      { ...serving, usages: ['server auth'] },
      own,
      'usages did not match [digital signature key encipherment server auth]',
    ],
    [
      'other usages of clients',
      { ...client, usages: ['client auth', 'server auth'] },
      {},
      'invalid usage for client certificate: server auth',
    ],
    [
      'clients that are none',
      { ...client, usages: ['digital signature'] },
      {},
      'missing required usage for client certificate: client auth',
    ],
  ])('%s', (_, spec, subject, expected) => {
    expect(validationError(requestOf(spec), subjectOf(subject))).toBe(expected);
  });
});

it.each([
  [0, 200],
  [3_000, 3_000],
  [7_200_000, 1_000_000],
])('a request that is not allowed after %d ms is reviewed again in %d ms', (ageMs, waitMs) => {
  expect(reviewAgainMs({ metadata: { creationTimestamp: '1970-01-01T00:00:01Z' } }, 1_000 + ageMs)).toBe(waitMs);
});
