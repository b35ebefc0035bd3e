import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readExperiment } from '@wherry/lab';
import { expect, onTestFinished, test } from 'vitest';
import { countOf } from './count-flag.ts';
import { flagChecker, requireManifests } from './prepare-run.ts';
import { chooseSeed } from './runs.ts';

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

test('manifests that a step could not load are refused before the run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-load-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'many.json');
  const check = (step) =>
    requireManifests({ environment: {} }, readExperiment('a', JSON.stringify({ title: 'a', steps: [step] })));
  await expect(check({ run: `apply -f ${file}` })).rejects.toThrow('There is no file');

  const items = Array.from({ length: 5001 }, (_, index) => ({ metadata: { name: `m-${index}` } }));
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMapList', items }));
  await expect(check({ load: file })).rejects.toThrow('has 5001 objects');
  await expect(check({ load: '-' })).resolves.toBeUndefined();
});

test.each(['', ' ', '1e2', '0x10', '1.0', '1..5'])('%j is neither a seed nor a count', (text) => {
  expect(() => chooseSeed({}, text)).toThrow('must be a whole number');
  expect(() => countOf('--seeds', text, 1000)).toThrow('must be a whole number');
});
