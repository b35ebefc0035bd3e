import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';

test.each([
  ['its store', {}, ['daemon kill store'], ['no-lost-write', 'same-history']],
  ['its quorum', { stores: 3 }, ['daemon kill store-1', 'daemon pause store-2'], ['same-history']],
])('an experiment passes that leaves its cluster without %s', async (_, cluster, commands, unknown) => {
  const steps = commands.map((run) => ({ run }));
  const result = await play(JSON.stringify({ title: 'Broken for good', cluster, steps }));
  expect(result.steps.map(({ what }) => what)).toEqual(commands.map((command) => `wherry ${command}`));
  expect(result.invariants.flatMap(({ problems }) => problems)).toEqual([]);
  expect(result).toMatchObject({ verdict: 'passed', endsBroken: true });
  const unchecked = result.invariants.filter(({ verdict }) => verdict === 'not-checked').map(({ id }) => id);
  expect(unchecked).toEqual(expect.arrayContaining(unknown));
});
