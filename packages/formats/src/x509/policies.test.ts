import { expect, test } from 'vitest';
import { arePoliciesValid, parsePolicies } from './policies.ts';

const ANY = '551d2000';
const POLICY = '2a03';

const none = parsePolicies(undefined, undefined, undefined, undefined);
const certificate = (policies = {}) => ({ policies: { ...none, ...policies }, isSelfIssued: false });

// As Go's policiesValid, which reads no mappings once a certificate has ended the tree of policies.
test.each([
  ['a CA with policies', { identifiers: [POLICY] }, false],
  ['a CA without policies', {}, true],
])('a mapping to anyPolicy below %s', (_, above, isValid) => {
  const mapping = certificate({ identifiers: [POLICY], mappings: [[POLICY, ANY]] });
  expect(arePoliciesValid([certificate(), mapping, certificate(above), certificate()])).toBe(isValid);
});

test.each(['2a83', '8001'])('a policy with the malformed identifier %s is refused, as Go refuses it', (identifier) => {
  expect(() => parsePolicies(Buffer.from(`300630040602${identifier}`, 'hex'))).toThrow('invalid certificate policies');
});
