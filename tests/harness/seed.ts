/** Set by the runner, or by hand to repeat a run. */
export const SEED_VARIABLE = 'WHERRY_TEST_SEED';
export const GATE_SEED = 1;
export const SEED_MAX = 1_000_000_000;

/** @throws for a value that is not a seed */
export function seedIn(environment: NodeJS.ProcessEnv): number | undefined {
  const text = environment[SEED_VARIABLE];
  if (text === undefined || text === '') {
    return undefined;
  }
  if (/^\d+$/.test(text) && Number(text) <= SEED_MAX) {
    return Number(text);
  }
  throw new Error(`${SEED_VARIABLE} is ${JSON.stringify(text)}, must be a whole number up to ${SEED_MAX}`);
}

/** What tests draw their random inputs from. */
export const testSeed = (): number => seedIn(process.env) ?? GATE_SEED;
