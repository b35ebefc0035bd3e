import { expect, test } from 'vitest';
import { obstacles } from './readiness.ts';

test('only a pass at a commit since the latest release counts', () => {
  const record = new Map([
    ['fresh', { verdict: 'passed', commit: 'new' }],
    ['stale', { verdict: 'passed', commit: 'old' }],
    ['broken', { verdict: 'failed', commit: 'new' }],
    ['partial', { verdict: 'inconclusive', commit: 'new' }],
  ]);
  expect(obstacles([...record.keys(), 'added'], record, new Set(['new']))).toEqual([
    'stale passed at old, which is not between the latest release and HEAD',
    'broken has the verdict "failed"',
    'partial has the verdict "inconclusive"',
    'added has never run',
  ]);
});
