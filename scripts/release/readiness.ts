import type { SuiteRecord } from '../runner/record.ts';

/** The commit of the latest release. The rolling upgrade starts from it. */
export const LATEST_RELEASE = '44011726';

/**
 * One line for each suite that keeps the checkout from being released.
 * @param commits those after the latest release, up to HEAD
 */
export function obstacles(
  suites: readonly string[],
  record: SuiteRecord,
  commits: ReadonlySet<string>,
): readonly string[] {
  return suites.flatMap((suite) => {
    const run = record.get(suite);
    if (run === undefined) return [`${suite} has never run`];
    if (run.verdict !== 'passed') return [`${suite} has the verdict "${run.verdict}"`];
    if (commits.has(run.commit)) return [];
    return [`${suite} passed at ${run.commit.slice(0, 8)}, which is not between the latest release and HEAD`];
  });
}
