// What a user is told who mistypes a name, or types a command of kind or minikube.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findDaemon } from '@wherry/clusters';
import { clusterLayout } from '@wherry/clusters/home';
import { findExperiment } from '@wherry/clusters/lab';
import { nodeMachine } from '@wherry/kubectl';
import { parseFaultFlags } from '@wherry/lab';
import { changeBugs, changeFailures } from '@wherry/presets';
import { expect, onTestFinished, test } from 'vitest';
import { findChallenge } from './challenges/catalog.ts';
import { fitError } from './context/columns.ts';
import { adviceForHabit } from './context/habits.ts';
import { parseOfficial } from './official/outside-programs.ts';
import { createProgram } from './program.ts';
import { changeDisabled } from './state/disabled-addons.ts';
import { requireConfig } from './state/stored-config.ts';

const root = join(import.meta.dirname, '../../..');

test.each([
  ['node-dies', () => findExperiment({ root }, 'node-die')],
  ['connection-refused', () => findChallenge({ root }, 'conection-refused')],
  ['a-drill', () => findChallenge({ root }, 'a-dril', ['a-drill'])],
  ['commit-without-quorum', () => changeBugs([], ['commit-without-qorum'])],
  ['history-at-start', () => changeFailures({ failures: 'upstream' }, { mitigation: ['history-at-strat'] })],
  ['partition', () => parseFaultFlags('partiton', [], {})],
  ['apiserver', () => parseOfficial('api-server')],
  ['metrics-server', () => changeDisabled([], ['metric-server'])],
  ['scheduler', () => findDaemon([{ name: 'scheduler-1', kind: 'scheduler' }], 'sheduler', { name: 'a' })],
])('a misspelling of %s gets that as a suggestion', (meant, mistype) => {
  expect(mistype).toThrow(new RegExp(`"; did you mean "${meant}"\\?$`));
});

test('a mistyped cluster gets the name of one that exists, and another name the way to start it', () => {
  const home = mkdtempSync(join(tmpdir(), 'wherry-mistyped-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, 'default'));
  writeFileSync(join(home, 'default', 'cluster.json'), '{}');
  expect(() => requireConfig(clusterLayout(home, 'defualt'))).toThrow('did you mean "default"?');
  expect(() => requireConfig(clusterLayout(home, 'other'))).toThrow('start one with "wherry up --name other"');
});

test.each([
  ['create cluster', 'wherry up'],
  ['create cluster --name a', 'wherry up'],
  ['start', 'wherry up'],
  ['stop', 'wherry down'],
  ['delete cluster --name a', 'wherry down --delete'],
  ['load docker-image web:1', 'wherry image load'],
  ['addons enable ingress', 'wherry up --disable'],
])('"%s" is answered with %s', async (line, meant) => {
  const words = line.split(' ');
  const program = createProgram({ words, terminal: {}, environment: {}, machine: nodeMachine });
  let said = '';
  for (const command of [program, ...program.commands]) {
    command.exitOverride().configureOutput({ writeErr: (text) => (said += text) });
  }
  await expect(program.parseAsync(words, { from: 'user' })).rejects.toThrow();
  expect(said).toContain(`"${meant}`);
  expect(said).not.toContain('Did you mean');
});

test.each(['get pods', 'delete pod start', 'create configmap cluster', 'node kill', 'constructor'])(
  '"%s" is no habit from another tool',
  (line) => {
    expect(adviceForHabit(line.split(' '))).toBeUndefined();
  },
);

test('at a terminal an error is broken between words, but not inside a command', () => {
  const text = 'There is no cluster: run "wherry up --name a"\n  iptables -I INPUT -i wherry0 -j ACCEPT';
  expect(fitError({ terminal: { interactive: false, columns: 36 } }, text)).toBe(text);
  expect(fitError({ terminal: { interactive: true, columns: 36 } }, text).split('\n')).toEqual([
    'There is no cluster: run',
    '"wherry up --name a"',
    '  iptables -I INPUT -i wherry0 -j ACCEPT',
  ]);
});
