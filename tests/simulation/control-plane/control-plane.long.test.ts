import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';
import { bugs } from './bugs.ts';
import { testSeeds } from './seeds.ts';

testSeeds(16);

it.each(bugs)('the checkers find that $name', async ({ name }) => {
  const [{ failure }] = await once(new Worker(new URL('./hunt.ts', import.meta.url), { workerData: name }), 'message');
  expect(failure).toBeTypeOf('string');
});
