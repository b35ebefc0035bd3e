/** Limits for one response: each item of a long list can have a problem, and each problem can repeat a long path. */
export const PROBLEMS_MAX = 1_000;
export const PROBLEMS_LENGTH_MAX = 4 << 20;

/** The first problems, as many as a response can hold. The rest is not read. */
export function reportable<T>(problems: Iterable<T>, lengthOf: (problem: T) => number): T[] {
  const kept: T[] = [];
  let length = 0;
  for (const problem of problems) {
    length += lengthOf(problem);
    kept.push(problem);
    if (kept.length >= PROBLEMS_MAX || length > PROBLEMS_LENGTH_MAX) {
      break;
    }
  }
  return kept;
}
