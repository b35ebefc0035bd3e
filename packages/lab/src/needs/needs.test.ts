import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allSteps } from '../experiments/experiment.ts';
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

test('machines play every experiment whose faults are made from outside, and hosts those that change no file', () => {
  const fromOutside = ['kill', 'pause', 'partition', 'packet-loss', 'kill-node', 'disconnect-node'];
  const promised = [...builtIn.values()].filter(({ steps }) => {
    const faults = allSteps(steps).filter(({ kind }) => kind === 'fault');
    return faults.length > 0 && faults.every(({ request }) => fromOutside.includes(request.kind));
  });
  const refusedOn = (kind) => promised.filter((each) => refusalOn(kind, each) !== undefined).map(({ name }) => name);
  expect(promised.length).toBeGreaterThanOrEqual(36);
  expect(refusedOn('machines')).toEqual([]);
  expect(refusedOn('hosts')).toEqual(['one-way-cut', 'member-replaced', 'expired-certificate', 'slow-reconnect']);
});

test.each([
  ['compose', '{ fault: limit-cpu, target: kubelet-node-1, percent: 10 }', 'whole containers'],
  ['machines', '{ fault: kill-node, target: hollow-node-1 }', 'from outside'],
  ['machines', '{ fault: kill, target: metrics-server }', 'only kube-proxy and DNS'],
  ['machines', '{ run: up --kubelet-arg=max-pods=9 }', 'kubeadm manages'],
])('on %s, the step %s is refused', (kind, step, reason) => {
  const text = `title: t\ncluster: { nodes: 1, hollowNodes: 1 }\nsteps: [${step}]\n`;
  expect(refusalOn(kind, readExperiment('mine', text))).toContain(reason);
});
