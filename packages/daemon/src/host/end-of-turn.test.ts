import { expect, it } from 'vitest';
import { endOfTurn } from './end-of-turn.ts';

it('runs the tasks of one turn in step, and a later one after them', async () => {
  const steps = [];
  const task = async (name) => {
    await endOfTurn();
    steps.push(`${name}1`);
    await null;
    steps.push(`${name}2`);
  };
  const first = task('a').then(() => task('c'));
  await new Promise((resolve) => process.nextTick(resolve));
  await Promise.all([first, task('b')]);
  expect(steps).toEqual(['a1', 'b1', 'a2', 'b2', 'c1', 'c2']);
});
