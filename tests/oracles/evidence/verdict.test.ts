import { expect, test } from 'vitest';
import { readRecording, recordedScenarios } from './recording.ts';
import { differingShapes, verdictOf } from './verdict.ts';

const recording = readRecording();

// Every series of a healthy API server comes from requests, so only the shapes of its metrics are compared.
test.each(recordedScenarios(recording).filter((name) => name !== 'apiserver/healthy'))(
  '%s fails for a daemon that shows nothing',
  (name) => {
    expect(verdictOf(recording, name, { signs: new Set() }).differences).not.toEqual([]);
  },
);

test('a stable metric with other buckets is a difference', () => {
  const name = 'scheduler scheduler_preemption_victims';
  const families = new Map([[name, { ...recording.families[name], buckets: [1] }]]);
  expect(differingShapes(recording, { families })).toEqual([expect.stringContaining('has the buckets 1,')]);
});
