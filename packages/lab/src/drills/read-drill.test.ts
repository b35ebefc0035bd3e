import { expect, test } from 'vitest';
import { readDrill } from './read-drill.ts';
import { drillOfSeed } from './seed.ts';

const FILE = `title: A title
difficulty: easy
machine: any
complaint: '{{machine}} is {{state}}'
variants:
  - { state: slow }
  - { state: 'cut from {{secondAddress}}' }
fault:
  - { until: 'echo {{peers}} {{.status}}', at: others }
signs:
  - { run: uptime, shows: load, means: It is busy. }
hints: [Look.]
cause: A cause
chapter: 1-store.md
solution: [{ run: reboot }]
check: [{ symptom: It is down., run: uptime, at: all }]
`;

const read = (yaml: string, seed = 0) => readDrill('own', yaml, seed, (machine) => `${machine}.test`);

test('consecutive seeds give every variant on every machine, and then repeat', () => {
  expect([0, 1, 2, 3, 4].map((seed) => read(FILE, seed).complaint)).toEqual([
    'control-plane-1 is slow',
    'control-plane-1 is cut from node-1.test',
    'node-1 is slow',
    'node-1 is cut from control-plane-1.test',
    'control-plane-1 is slow',
  ]);
});

test('scripts get their machines and addresses, and keep the fields of a Go template', () => {
  const { size, fault, solution } = read(`${FILE}controlPlanes: 3`, 2);
  const peers = [1, 2, 3].map((number) => `control-plane-${number}=https://control-plane-${number}.test:2380`);
  expect(size).toEqual({ controlPlanes: 3, nodes: 0 });
  expect(fault).toEqual([
    { run: `echo ${peers} {{.status}}`, at: ['control-plane-1', 'control-plane-3'], repeats: true },
  ]);
  expect(solution).toEqual([{ run: 'reboot', at: ['control-plane-2'], repeats: false }]);
});

test('a drill can ask for a cluster that is ready for an upgrade', () => {
  expect(read(`${FILE}upgradable: true`).size).toEqual({ controlPlanes: 1, nodes: 1, upgradable: true });
  expect(read(`${FILE}upgradable: false`).size).toEqual({ controlPlanes: 1, nodes: 1 });
});

test.each([
  ["state: 'cut", "stat: 'cut", 'line 4: {{state}} needs a value in every variant'],
  ['state: slow', 'state: 1', 'line 6: "state" must be text'],
  ['state: slow', 'machine: slow', 'line 6: every drill has {{machine}}'],
  ['at: others', 'at: third', 'line 9: "third" needs "controlPlanes: 3"'],
  ['at: others', 'run: date', 'line 9: "until" and "run" cannot be in one drill step'],
  ['shows: load', 'shows: (load', 'line 11: "shows" must be a regular expression'],
  ['machine: any', 'machine: worker\ncontrolPlanes: 3', 'line 3: a cluster with three control planes has no worker'],
  ['cause: A cause', '', 'this drill needs "cause"'],
])('%j replaced by %j is refused', (right, wrong, message) => {
  expect(() => read(FILE.replace(right, wrong))).toThrow(message);
});

test('seeds reach every drill', () => {
  const names = [...'abcdefgh'];
  expect(new Set(Array.from({ length: 100 }, (_, seed) => drillOfSeed(names, seed)))).toEqual(new Set(names));
});

test.each([
  ['in one text', `['${'{{state}}'.repeat(10_000)}']`],
  ['spread over several', `[${Array(30).fill("'{{state}}{{state}}'")}]`],
])('the substituted values have a limit, %s', (_, hints) => {
  const yaml = FILE.replace('slow', 'x'.repeat(100_000)).replace('[Look.]', hints);
  expect(() => read(yaml)).toThrow('own: line 12: with {{state}}, the substituted values have more than 4194304');
});
