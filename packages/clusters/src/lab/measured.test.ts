import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readExperiment } from '@wherry/lab';
import { expect, onTestFinished, test } from 'vitest';
import { contentHash, currentFacts, measuredFile, observedIn, upstreamText, withMeasured } from './measured.ts';

function experimentWith({ step = {}, expectation = {}, ...rest } = {}) {
  const steps = [{ wait: '1s', name: 'a' }, { parallel: [{ wait: '2s', name: 'b', ...step }] }];
  const expectations = [{ name: 'gap', from: 'a', to: 'b', atMost: '5s', upstream: 'soon', ...expectation }];
  return readExperiment('test', JSON.stringify({ title: 'test', steps, expect: expectations, ...rest }));
}

const runWith = (gap, observed = []) => ({
  experiment: 'test',
  profile: 'upstream',
  official: { etcd: '3.5.16' },
  facts: { steps: {}, expectations: { gap: true }, observed },
  figures: { gap },
});

test.each([
  [{ title: 'other', description: 'more' }, true],
  [{ step: { note: 'why', phase: 'fault' } }, true],
  [{ expectation: { atMost: '9s', upstream: 'later' } }, true],
  [{ cluster: { etcdArg: ['election-timeout=1000'] } }, true],
  [{ cluster: { etcdArg: ['election-timeout=2000'] } }, false],
  [{ step: { wait: '3s' } }, false],
  [{ expectation: { measure: 'writeGap' } }, false],
  [{ cluster: { stores: 3 } }, false],
])('a record is still current after the change %j: %s', (change, isCurrent) => {
  expect(contentHash(experimentWith(change)) === contentHash(experimentWith())).toBe(isCurrent);
});

test('a figure is judged by the present bounds', () => {
  const tighter = experimentWith({ expectation: { atMost: '1s' } });
  expect(currentFacts(tighter, runWith(2000)).expectations).toEqual({ gap: false });
});

test('a fact that only some runs had says so', () => {
  const runs = [runWith(1, ['a watch ended', 'a write hung']), runWith(1, ['a watch ended'])];
  expect(observedIn(runs)).toEqual(['a watch ended', 'a write hung (1 of 2 runs)']);
});

test('the median is marked as measured, beside the quote', () => {
  const root = mkdtempSync(join(tmpdir(), 'measured-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(dirname(measuredFile(root)), { recursive: true });
  writeFileSync(measuredFile(root), [9000, 1000, 2000].map((gap) => `${JSON.stringify(runWith(gap))}\n`).join(''));
  const texts = (name) => withMeasured(root, name, experimentWith().expect).map(upstreamText);
  expect(texts('test')).toEqual(['measured 2s (etcd 3.5.16, profile upstream), quoted “soon”']);
  expect(texts('other')).toEqual(['quoted “soon”']);
});
