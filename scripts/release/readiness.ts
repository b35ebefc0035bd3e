import { repository } from '../../tests/harness/repository.ts';
import { succeed } from '../../tests/harness/run.ts';
import type { RecordedRun } from '../runner/record.ts';

/** The commit of the latest release. The rolling upgrade starts from it. */
export const LATEST_RELEASE = '045c57b23';

/** The commit that has all planned changes to the code of the next release. Earlier passes do not count. */
export const CANDIDATE = '980d8dd35';

/** The candidate, and the commits from there to HEAD. */
export async function commitsSinceCandidate(): Promise<ReadonlySet<string>> {
  const git = (...args: readonly string[]): Promise<string> => succeed('git', args, { cwd: repository });
  const candidate = await git('rev-parse', '--verify', `${CANDIDATE}^{commit}`);
  const later = await git('rev-list', '--ancestry-path', `${CANDIDATE}..HEAD`);
  return new Set([candidate.trim(), ...later.split('\n')]);
}

/**
 * Why a suite keeps the checkout from being released, if it does.
 * @param run its latest
 */
export function obstacleOf(run: RecordedRun | undefined, commits: ReadonlySet<string>): string | undefined {
  if (run === undefined) {
    return 'has never run';
  }
  if (run.verdict !== 'passed') {
    return `has the verdict "${run.verdict}"`;
  }
  if (commits.has(run.commit)) {
    return undefined;
  }
  return `passed at ${run.commit.slice(0, 8)}, which is not between the candidate and HEAD`;
}
