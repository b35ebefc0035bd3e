import { readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { flagChecker } from './prepare-run.ts';

test.each([
  [['1h'], []],
  [['1h', '99999h', '2h'], [expect.stringContaining('test waits for 99999h0m0s (with outage=99999h).')]],
])('a study with the waits %j gives one warning at most', async (waits, warnings) => {
  const lines = [];
  const check = await flagChecker({ terminal: { err: (line) => lines.push(line) } }, { cluster: 'running' });
  for (const outage of waits) {
    check(readExperiment('test', `title: a\nsteps: [{ wait: ${outage} }]`, true), { outage });
  }
  expect(lines).toEqual(warnings);
});
