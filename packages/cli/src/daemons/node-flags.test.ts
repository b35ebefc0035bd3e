import { expect, it } from 'vitest';
import { nodeFlags } from './node-flags.ts';

it.each([
  [1, 1],
  [2, 1],
  [4, 3],
  [64, 4],
])('on %i cores V8 gets %i helper threads', (cores, threads) => {
  expect(nodeFlags('apiserver', cores)).toContain(`--v8-pool-size=${threads}`);
});
