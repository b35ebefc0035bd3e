import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { accepted } from './accepted.ts';
import { compare, MISSING_METRICS_FILE, missingMetrics } from './compare.ts';
import { readRecording } from './recording.ts';
import { scenarios } from './scenarios/index.ts';

const recording = readRecording();
const comparisons = [];

test.each(Object.keys(scenarios))('%s shows what the official programs showed', async (name) => {
  const comparison = await compare(recording, name);
  comparisons.push(comparison);
  expect(comparison.differences).toEqual([]);
});

test('every accepted difference still occurs', () => {
  const used = new Set(comparisons.flatMap(({ excused }) => [...excused.values()]));
  expect(accepted.filter((entry) => !used.has(entry))).toEqual([]);
});

test('the list of missing metrics is current, and has no stable one', () => {
  const missing = missingMetrics(recording, comparisons);
  expect(readFileSync(MISSING_METRICS_FILE, 'utf8')).toBe(missing);
  expect(missing).not.toContain('(stable)');
});
