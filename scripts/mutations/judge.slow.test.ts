import { expect, it } from 'vitest';
import { failsUnitTests } from './judge.ts';

it.each([
  ['a mistake', 'false', true],
  ['a change without an effect', '!!(this.#timer !== undefined)', false],
])('the unit tests run with %s', async (_, to, fails) => {
  const mutation = { file: 'daemon/src/tcp/kernel-timer.ts', from: 'this.#timer !== undefined', to };
  expect(await failsUnitTests(mutation)).toBe(fails);
});
