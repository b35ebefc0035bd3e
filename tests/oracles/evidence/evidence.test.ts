import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { acceptedOfDaemons } from './accepted/daemons.ts';
import { MISSING_METRICS_FILE } from './compare.ts';
import { testScenarios } from './comparison-tests.ts';
import { daemonScenarios } from './scenarios/index.ts';

const comparisons = testScenarios(Object.keys(daemonScenarios));

test('every accepted difference still occurs', () => {
  const used = new Set(comparisons.flatMap(({ excused }) => [...excused.values()]));
  expect(acceptedOfDaemons.filter((entry) => !used.has(entry))).toEqual([]);
});

test('the list of missing metrics has none that is served, and no stable one', () => {
  const missing = readFileSync(MISSING_METRICS_FILE, 'utf8');
  const served = new Set(comparisons.flatMap(({ families }) => families));
  expect(missing.split('\n').filter((name) => served.has(name))).toEqual([]);
  expect(missing).not.toContain('(stable)');
});
