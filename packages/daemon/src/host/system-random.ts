import { randomBytes, randomInt, randomUUID } from 'node:crypto';
import type { Random } from '../random/random.ts';

/** The limit of `crypto.randomInt`. */
const RANDOM_INT_MAX = 2 ** 48 - 1;

/** Cryptographically secure randomness. */
export const systemRandom: Random = {
  next: () => randomInt(0x1_0000_0000) / 0x1_0000_0000,
  integer: (maxExclusive) => {
    if (maxExclusive <= 1) {
      return 0;
    }
    if (maxExclusive <= RANDOM_INT_MAX) {
      return randomInt(maxExclusive);
    }
    return Number(randomBytes(8).readBigUInt64BE() % BigInt(maxExclusive));
  },
  uuid: () => randomUUID(),
  bytes: (count) => randomBytes(count),
};
