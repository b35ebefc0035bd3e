import { expect, it } from 'vitest';
import { longestFirst, nextToStart, runOverlapped } from './overlap.ts';
import { outsideGate } from './suite.ts';
import { sets, sharingMachines } from './suites.ts';

const named = (...names) => names.map((name) => outsideGate(sets).find((suite) => suite.name === name));
const namesOf = (suites) => suites.map(({ name }) => name);

it.each([
  ['two that compute', ['lab/facts'], 'lab/explore', true],
  ['a third that computes', ['lab/facts', 'slow'], 'lab/explore', false],
  ['two that wait, beside one that computes', ['lab/facts', 'lab/drills/single'], 'containers/hosts', true],
  ['two with machines', ['lab/drills/single'], 'containers/machines/pull', false],
  ['two with nodes on the host', ['containers/hosts'], 'containers/docker', false],
  ['one with an engine of its own', ['containers/hosts'], 'containers/tilt', true],
  ['a browser beside containers', ['containers/hosts'], 'lab/course', false],
  ['containers beside a browser', ['lab/course'], 'lab/drills/single', false],
  ["an engine's cgroups beside the check of the host", ['containers/machines'], 'containers/tilt', false],
  ['the check of the host beside a long one', ['containers/engines/newer-docker.long'], 'containers/machines', false],
  ['a simulation beside the check of the host', ['containers/machines'], 'lab/facts', true],
  ['two of one folder', ['oracles/apiserver/extremes'], 'oracles/apiserver/families', false],
  ['a long one beside its short one', ['lab/challenges'], 'lab/challenges.long', false],
  ['two with VMs', ['containers/vm/ufw'], 'containers/vm/root', false],
  ["one that plays another's cases", ['oracles/controllers/changes'], 'oracles/evidence/oracles', false],
  ['a flood beside another', ['lab/drills/single'], 'lab/floods', false],
  ['another beside a flood', ['lab/floods'], 'lab/drills/single', false],
])('on two cores, %s: beside %j, %s starts: %s', (_, running, next, starts) => {
  expect(nextToStart(named(next), named(...running), 2) !== undefined).toBe(starts);
});

it('begins with the suites that run alone, and then with the longest', () => {
  const record = new Map(Object.entries({ a: { seconds: 5 }, b: { seconds: 4 }, c: { seconds: 3 } }));
  const suites = [{ name: 'new' }, { name: 'a' }, { name: 'b+c', parts: ['b', 'c'] }, { name: 'x', load: 'alone' }];
  expect(namesOf(longestFirst(suites, record))).toEqual(['x', 'b+c', 'a', 'new']);
});

it('starts a suite as soon as another has made room, and runs each once', async () => {
  const endings = new Map();
  const run = ({ name }) => new Promise((resolve) => endings.set(name, () => resolve(name)));
  const end = async (name) => {
    endings.get(name)();
    await new Promise(setImmediate);
  };
  const results = runOverlapped([{ name: 'a' }, { name: 'b' }, { name: 'c' }], 2, run);
  expect([...endings.keys()]).toEqual(['a', 'b']);
  await end('b');
  expect([...endings.keys()]).toEqual(['a', 'b', 'c']);
  await end('c');
  await end('a');
  expect(await results).toEqual(['b', 'c', 'a']);
});

it('runs the parts that can share a VM as one program, which records them itself', () => {
  const shared = sharingMachines(named('slow', 'containers/vm/cgroups', 'containers/vm/reboot', 'containers/vm/ufw'));
  expect(namesOf(shared)).toEqual(['slow', 'containers/vm/cgroups+reboot', 'containers/vm/ufw']);
  expect(shared[1].program.slice(1)).toEqual(['tests/containers/vm/main.ts', 'cgroups', 'reboot']);
  expect(shared[2].program).toContain('--no-record');
});
