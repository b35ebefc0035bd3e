import { expect, it } from 'vitest';
import { compare } from './compare.ts';
import { setups } from './setups/index.ts';

const SETUP_MS_MAX = 30 * 60_000;

// Much of the time goes into waiting, so a few setups run side by side.
it.concurrent.each(setups)(
  '$name: each damaged file has the outcome that it has upstream',
  async (setup) => {
    expect(await compare(setup)).toEqual([]);
  },
  SETUP_MS_MAX,
);
