import { expect, test } from 'vitest';
import { acceptedOfClusters } from './accepted/clusters.ts';
import { acceptedIn } from './accepted/index.ts';
import { acceptedOfOracles } from './accepted/oracles.ts';
import { exceptions } from './chance.ts';
import { readRecording, recordedScenarios, withScenario } from './recording.ts';
import { requiredSigns, unusedExceptions } from './required.ts';
import { differingShapes, verdictOf } from './verdict.ts';

const recording = readRecording();

// Every series of a healthy API server comes from requests, so only the shapes of its metrics are compared.
test.each(recordedScenarios(recording).filter((name) => name !== 'apiserver/healthy'))(
  '%s fails for a daemon that shows nothing',
  (name) => {
    expect(verdictOf(recording, name, { signs: new Set(), facts: new Set() }).differences).not.toEqual([]);
  },
);

test('a stable metric with other buckets is a difference', () => {
  const name = 'scheduler scheduler_preemption_victims';
  const families = new Map([[name, { ...recording.families[name], buckets: [1] }]]);
  expect(differingShapes(recording, { families })).toEqual([expect.stringContaining('has the buckets 1,')]);
});

test.each([
  ['scheduler', 'scheduler logs Failed to renew lease'],
  ['controller-manager', 'controller-manager logs leaderelection lost/stopped'],
])('a %s that has exited must say why, whether or not the official one exited', (daemon, sign) => {
  for (const name of recordedScenarios(recording).filter((each) => each.startsWith('experiment/'))) {
    expect(requiredSigns(recording, name, new Set([`${daemon} exited`])), name).toContain(sign);
  }
  expect(requiredSigns(recording, 'experiment/leader-cut-off', new Set())).not.toContain(sign);
  expect(requiredSigns(recording, 'experiment/store-down', new Set())).toContain(sign);
});

test('a recording keeps what chance decides, and that makes its exception a used one', () => {
  const name = 'experiment/leader-cut-off';
  const always = 'apiserver logs Post-timeout activity';
  const sometimes = 'apiserver logs watch chan error';
  const run = (...signs: readonly string[]) => ({ signs: new Set(signs), families: new Map() });
  const none = { [name]: [] };
  const empty = { signs: none, occasionalSigns: none, families: {} };
  const made = withScenario(empty, name, [run(always, sometimes), run(always)], [run()]);
  expect(made).toMatchObject({ signs: { [name]: [always] }, occasionalSigns: { [name]: [sometimes] } });
  expect(requiredSigns(made, name, new Set())).toEqual([]);
  expect(unusedExceptions(empty)).toEqual(exceptions);
  expect(unusedExceptions(made)).toHaveLength(exceptions.length - 2);
});

test('every accepted difference of clusters and oracles covers a recorded sign', () => {
  const isUsed = (entry) =>
    recordedScenarios(recording)
      .filter((name) => acceptedIn(name).includes(entry))
      .some((name) => recording.signs[name].some((sign) => entry.signs.test(sign)));
  const unused = [...acceptedOfClusters, ...acceptedOfOracles].filter((entry) => !isUsed(entry));
  expect(unused.map(({ signs }) => signs)).toEqual([]);
});
