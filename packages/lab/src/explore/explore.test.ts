import { expect, test } from 'vitest';
import { explore, shrink } from './explore.ts';

/** A cluster that loses a write if its store is killed while its disk is slow. */
async function play({ steps }, seed) {
  const faults = steps
    .flatMap(({ request }) => (request?.targets[0].split(',')[0] === 'store' ? request.kind : []))
    .join();
  const problems = /slow-disk,(kill|power-loss)/.test(faults) ? ['lost'] : [];
  return { seed, steps: [], invariants: [{ id: 'no-lost-write', problems }] };
}

test('a seed determines the trials, and each is a valid experiment', async () => {
  const texts = async (seed) => {
    const all = [];
    const healthy = async (_, seed) => ({ seed, steps: [], invariants: [] });
    await explore({ seed, play: healthy, isOver: (trials) => trials === 20, onTrial: ({ text }) => all.push(text) });
    return all;
  };
  const first = await texts(1);
  expect(new Set([...first, ...(await texts(2))]).size).toBe(40);
  expect(await texts(1)).toEqual(first);
});

test('a finding is shrunk to the faults that it needs, and their ends', async () => {
  const { found } = await explore({ seed: 1, play, isOver: (trials) => trials === 3 });
  const { lines, violations } = await shrink(found, { play });
  expect(violations).toEqual([{ invariant: 'no-lost-write', problem: 'lost' }]);
  expect(lines.map(({ step }) => Object.keys(step)[0])).toEqual(['fault', 'fault', 'stop', 'stop']);
});
