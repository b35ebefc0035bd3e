import { expect, it } from 'vitest';
import { nextToStart, runOverlapped } from './overlap.ts';
import { sets } from './suites.ts';

const named = (...names) => names.map((name) => sets.release.flat().find((suite) => suite.name === name));

it.each([
  ['two that compute', ['lab/facts'], 'unit', true],
  ['a third that computes', ['lab/facts', 'unit'], 'types', false],
  ['two that wait, beside one that computes', ['lab/facts', 'containers/machines/released'], 'containers/hosts', true],
  ['two with machines', ['containers/machines/released'], 'containers/machines/tour', false],
  ['two with nodes on the host', ['containers/hosts'], 'containers/nodes', false],
  ['one with an engine of its own', ['containers/hosts'], 'containers/readme', true],
  ['two of one folder', ['oracles/apiserver'], 'oracles/apiserver/stored-bytes', false],
  ['one that measures, beside another', ['containers/machines/released'], 'lab/real-facts', false],
  ['another, beside one that measures', ['lab/real-facts'], 'containers/machines/released', false],
])('on two cores, %s: beside %j, %s starts: %s', (_, running, next, starts) => {
  expect(nextToStart(named(next), named(...running), 2) !== undefined).toBe(starts);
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
