import type { Registry } from '../registry/context.ts';

/** Wrong parts that `--bug` puts in the place of the right ones, for the failure lab. */
export const bugs: Readonly<Record<string, Partial<Registry>>> = {
  'ignore-resource-version': { isStale: () => false },
};
