import { join } from 'node:path';
import { seededRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { allDrills, sourceOf } from './catalog.ts';
import { type RandomChoice, seedForRandom } from './random.ts';

const context = { root: join(import.meta.dirname, '../../../..') };
const drills = allDrills(context);
const names = drills.map(({ name }) => name);
const beginner: RandomChoice = { difficulty: undefined, seed: undefined, startedCount: 0 };

function chosenNames(choice: Partial<RandomChoice>): ReadonlySet<string> {
  const random = seededRandom(1);
  const seeds = Array.from({ length: 400 }, () => seedForRandom(drills, { ...beginner, ...choice }, random));
  return new Set(seeds.map((seed) => sourceOf(context, 'random', seed)));
}

test('the first five drills have one control plane and need no second image, and later ones are any', () => {
  const small = drills.filter(({ size }) => size.controlPlanes === 1 && !size.upgradable);
  expect(chosenNames({ startedCount: 4 })).toEqual(new Set(small.map(({ name }) => name)));
  expect(chosenNames({ startedCount: 5 })).toEqual(new Set(names));
});

test.each(['easy', 'medium', 'hard'] as const)('--difficulty %s chooses among those drills', (difficulty) => {
  const wanted = drills.filter((drill) => drill.difficulty === difficulty).map(({ name }) => name);
  expect(chosenNames({ difficulty, startedCount: 5 })).toEqual(new Set(wanted));
  expect(wanted).toEqual(expect.arrayContaining([...chosenNames({ difficulty })]));
  expect([...chosenNames({ difficulty, seed: 7 })]).toEqual([expect.toBeOneOf(wanted)]);
});

test('a given seed is kept, also for a beginner and a large cluster', () => {
  const seeds = Array.from({ length: 100 }, (_, seed) => seed);
  expect(seeds.map((seed) => seedForRandom(drills, { ...beginner, seed }, seededRandom(1)))).toEqual(seeds);
});

test('the last drill does not come again, unless its seed is given or no other fits', () => {
  const easy = drills.filter(({ difficulty }) => difficulty === 'easy').map(({ name }) => name);
  const [last, ...others] = easy;
  expect(chosenNames({ difficulty: 'easy', last })).toEqual(new Set(others));
  const seedOfLast = Array.from({ length: 1000 }, (_, each) => sourceOf(context, 'random', each)).indexOf(last);
  expect(chosenNames({ seed: seedOfLast, last })).toEqual(new Set([last]));
  const onlyOneEasy = drills.map((drill) => (drill.name === last ? drill : { ...drill, difficulty: 'hard' }));
  const seed = seedForRandom(onlyOneEasy, { ...beginner, difficulty: 'easy', last }, seededRandom(1));
  expect(sourceOf(context, 'random', seed)).toBe(last);
});
