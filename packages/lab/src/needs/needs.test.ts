import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { kindsFor, refusalOn } from './needs.ts';

const folder = join(import.meta.dirname, '../../experiments');
const builtIn = new Map(
  readdirSync(folder).map((file) => [
    file.slice(3, -5),
    readExperiment(file.slice(3, -5), readFileSync(join(folder, file), 'utf8')),
  ]),
);

test('experiments that only use the API work with any Kubernetes', () => {
  const anywhere = [...builtIn].filter(([, each]) => kindsFor(each).includes('api')).map(([name]) => name);
  expect(anywhere).toEqual(expect.arrayContaining(['slow-watcher', 'guard-gone', 'namespace-held', 'crash-loop']));
  for (const own of ['leader-kill', 'store-full', 'list-expired', 'backup-restored', 'member-replaced']) {
    expect(anywhere).not.toContain(own);
  }
});

test.each([
  ['node-dies', ['simulation', 'processes', 'compose', 'machines', 'hosts']],
  ['machine-cut-off', ['simulation', 'machines', 'hosts']],
  ['power-loss', ['simulation']],
])('%s runs on %j', (name, kinds) => {
  expect(kindsFor(builtIn.get(name))).toEqual(kinds);
});

test('a fault that a command adds has the needs of that fault', () => {
  const text = 'title: t\nsteps:\n  - run: fault add slow-disk store --delay 1s\n';
  expect(refusalOn('machines', readExperiment('mine', text))).toContain('only killed, paused and cut off');
});

test('a refusal names the step, the reason and the kinds of cluster that can', () => {
  expect(refusalOn('processes', builtIn.get('power-loss'))).toBe(
    '"power-loss" cannot run on a cluster of "wherry up": only a simulated daemon can lose the data that it has not synced.\nThat concerns the fault "power-loss". It runs in the simulation (--simulate).',
  );
  expect(refusalOn('simulation', builtIn.get('power-loss'))).toBeUndefined();
});

test.each([
  ['leader-kill', undefined],
  ['member-replaced', 'the command "store"'],
  ['manager-cut-off', "use their own machine's API server"],
  ['names-and-rules', 'the fault "kill" on dns'],
])('on machines, %s has the obstacle %s', (name, reason) => {
  expect(refusalOn('machines', builtIn.get(name))).toEqual(reason && expect.stringContaining(reason));
});
