import { expect, test } from 'vitest';
import { judgeInvariants } from './invariants.ts';

test.each([
  [{ problems: [] }, 'held', undefined],
  [{ problems: [], unchecked: 'no pod' }, 'not-checked', 'no pod'],
  [{ problems: ['lost'], unchecked: 'no pod' }, 'violated', undefined],
])('%j is %s', (finding, verdict, unchecked) => {
  const [first] = judgeInvariants(new Proxy({}, { get: () => finding }));
  expect([first.id, first.verdict, first.unchecked]).toEqual(['no-lost-write', verdict, unchecked]);
});
