import { expect, it } from 'vitest';
import { sameStatus } from './zeros.ts';

it.each([
  ['readyReplicas', true],
  ['active', true],
  ['terminatingReplicas', false],
  ['ready', false],
  ['terminating', false],
])('whether a missing %s is the same as zero: %s', (field, isSame) => {
  expect(sameStatus({ replicas: 1, [field]: 0 }, { replicas: 1 })).toBe(isSame);
  expect(sameStatus({ replicas: 1 }, { replicas: 1, [field]: 0 })).toBe(isSame);
});
