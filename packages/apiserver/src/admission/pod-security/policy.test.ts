import { expect, it } from 'vitest';
import { defaultPolicy, policyOf, policyText } from './policy.ts';

it.each([
  [{ enforce: 'baseline' }, 'baseline:latest'],
  [{ enforce: 'restricted', 'enforce-version': 'v1.30' }, 'restricted:v1.30'],
  [{ enforce: 'restricted', 'enforce-version': 'v1.30', 'warn-version': 'v1.25' }, 'restricted:v1.25'],
  [{ enforce: 'restricted', warn: 'privileged' }, 'privileged:latest'],
  [{ enforce: 'misspelled' }, 'privileged:latest'],
])('a namespace with %j warns at %s', (modes, expected) => {
  const labels = Object.entries(modes).map(([mode, value]) => [`pod-security.kubernetes.io/${mode}`, value]);
  expect(policyText(policyOf(Object.fromEntries(labels), defaultPolicy).policy.warn)).toBe(expected);
});
