import { expect, test } from 'vitest';
import { obstacleOf } from './readiness.ts';

test.each([
  [{ verdict: 'passed', commit: 'new' }, undefined],
  [{ verdict: 'passed', commit: 'old' }, 'passed at old, which is not between the candidate and HEAD'],
  [{ verdict: 'failed', commit: 'new' }, 'has the verdict "failed"'],
  [{ verdict: 'inconclusive', commit: 'new' }, 'has the verdict "inconclusive"'],
  [undefined, 'has never run'],
])('only a pass since the candidate counts: %j', (run, obstacle) => {
  expect(obstacleOf(run, new Set(['new']))).toBe(obstacle);
});
