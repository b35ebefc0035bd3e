import { expect, it } from 'vitest';
import { claimTypeProblem, idTokenClaimTypes, serviceAccountClaimTypes } from './claim-types.ts';

it.each([
  [{ exp: 1, nbf: null, 'kubernetes.io': null }, true],
  [{ exp: '1' }, false],
  [{ 'kubernetes.io': { pod: { name: 'a' } } }, true],
  [{ 'kubernetes.io': { pod: { name: 1 } } }, false],
  [{ 'kubernetes.io': 'a' }, false],
])("Go decodes the claims %j of a service account's token: %s", (claims, isDecoded) => {
  expect(claimTypeProblem(claims, serviceAccountClaimTypes) === undefined).toBe(isDecoded);
});

it.each([
  [{ iat: 1, _claim_names: null }, true],
  [{ iat: '1.5e3' }, true],
  [{ iat: 'now' }, false],
  [{ iat: [1] }, false],
  [{ _claim_names: { groups: 'a' } }, true],
  [{ _claim_names: { groups: 1 } }, false],
])('Go decodes the claims %j of an ID token: %s', (claims, isDecoded) => {
  expect(claimTypeProblem(claims, idTokenClaimTypes) === undefined).toBe(isDecoded);
});
