import { seededRandom, systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { NO_AUDIT_LOG } from '../record/gaps.ts';
import { StepRunner } from './step-runner.ts';

/** `run: await X` ends only after `run: signal X`, and every command prints its words. */
async function run(steps) {
  const signals = { a: Promise.withResolvers(), b: Promise.withResolvers() };
  const done = [];
  const ended = [];
  const applied = [];
  const command = async ([verb, name]) => {
    if (verb === 'signal') {
      signals[name].resolve();
    }
    if (verb === 'await') {
      await signals[name].promise;
    }
    return { code: verb === 'fail' ? 1 : 0, output: `${verb} ${name}` };
  };
  const runner = new StepRunner({
    client: { apply: async (_, object) => applied.push(object) },
    cluster: {
      folder: '/lab',
      members: async () => [],
      command,
      faults: { begin: async () => ({ id: 'f1', steps: [] }), end: async (id) => ended.push(id), recorded: () => [] },
    },
    observed: async () => [],
    gaps: () => [NO_AUDIT_LOG],
    clock: systemClock,
    random: seededRandom(1),
    profile: 'fast',
    signal: new AbortController().signal,
    onStep: (result) => done.push(result),
  });
  const failed = await runner.run(readExperiment('test', JSON.stringify({ title: 'test', steps })).steps);
  await runner.stopAll();
  return { failed, done, ended, applied, moments: runner.moments };
}

test('branches run at the same time, each in order and with its own output', async () => {
  const first = [{ run: 'await a' }, { run: 'signal b', name: 'inner' }];
  const { failed, done, moments } = await run([
    { parallel: [{ run: 'await b' }, first, { run: 'signal a' }], name: 'outer' },
    { run: 'after all' },
  ]);
  expect(failed).toBeUndefined();
  expect(done.map(({ what }) => what).slice(4)).toEqual(['3 branches in parallel', 'wherry after all']);
  for (const { what, unrecorded } of done.slice(0, 4)) {
    expect(what).toBe(`wherry ${unrecorded}`);
  }
  expect([...moments.keys()]).toEqual(['inner', 'outer']);
});

test('a failed branch interrupts the others, whose faults still end', async () => {
  const waiting = [
    { fault: 'pause', target: 'store', for: '1h' },
    { run: 'signal a' },
    { wait: '1h' },
    { run: 'too late' },
  ];
  const { failed, done, ended } = await run([
    { parallel: [waiting, [{ run: 'await a' }, { run: 'fail now' }]] },
    { run: 'too late' },
  ]);
  expect(failed).toMatchObject({ what: '2 branches in parallel', problem: 'the step "wherry fail now" failed' });
  expect(done.map(({ what }) => what)).not.toContain('wherry too late');
  expect(ended).toEqual(['f1']);
});

test('an assertion without a duration checks once', async () => {
  const { failed } = await run([{ assert: { run: 'print this', matches: 'that' } }]);
  expect(failed).toMatchObject({ problem: 'output: [not recorded]', unrecorded: 'print this' });
});

test('saved output is put into objects, and other templates stay', async () => {
  const map = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { text: '{{word}} {{other}}' } };
  const { applied } = await run([{ run: `print 'a"b'`, matches: 'print (.*)', saveAs: 'word' }, { apply: [map] }]);
  expect(applied[0].data.text).toBe('a"b {{other}}');
});

test('without an audit log, a wait for a list is not known and the run goes on, but an assertion fails', async () => {
  const fact = 'scheduler listed again';
  const { failed, done, moments } = await run([
    { until: { fact }, within: '1h', name: 'listed' },
    { assert: { fact, seen: false } },
  ]);
  expect(done[0]).toMatchObject({ isNotKnown: true, ignoredProblem: expect.stringMatching(/^not known: .*audit log/) });
  expect(moments.has('listed')).toBe(false);
  expect(failed).toBe(done[1]);
  expect(failed.problem).toMatch(/^not known: /);
});
