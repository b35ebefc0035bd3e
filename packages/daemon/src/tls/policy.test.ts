import { createSecureContext } from 'node:tls';
import { expect, it } from 'vitest';
import { tlsPolicyOf } from './policy.ts';

const policyOf = (ids: string) => tlsPolicyOf({ 'tls-curve-preferences': ids.split(',') });

it('names each curve as OpenSSL knows it', () => {
  expect(policyOf('29,23').ecdhCurve).toBe('X25519:P-256');
  expect(() => createSecureContext(policyOf('23,24,25,29,4587,4588,4589'))).not.toThrow();
});

it.each([
  ['23,23', 'duplicate curve preference 23'],
  ['X25519', 'curve preference X25519 is not supported'],
])('refuses the curves %s', (ids, message) => {
  expect(() => policyOf(ids)).toThrow(message);
});
