// Which suites of the release's set have passed on a commit. The list is kept outside git, since committing it would
// make another commit.
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { succeed } from '../../tests/harness/run.ts';

/** @throws Error if a file differs from that commit, or is new. Files that git ignores do not count */
export async function cleanCommit(checkout: string): Promise<string> {
  const git = (...args: readonly string[]): Promise<string> => succeed('git', args, { cwd: checkout });
  const changes = (await git('--no-optional-locks', 'status', '--porcelain')).trimEnd();
  if (changes !== '') {
    throw new Error(`A release is proven on one commit. Commit or remove these changes first:\n${changes}`);
  }
  return (await git('rev-parse', 'HEAD')).trim();
}

const fileOf = (checkout: string, commit: string): string => join(checkout, '.cache/release', commit);

/** Those of the suites that have not passed on the commit. */
export function stillToPass<T extends { readonly name: string }>(
  suites: readonly T[],
  checkout: string,
  commit: string,
): readonly T[] {
  const file = fileOf(checkout, commit);
  const passed = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return suites.filter(({ name }) => !passed.includes(name));
}

/** @throws Error if the checkout has changed since the suite began on `commit` */
export async function addPass(suite: string, checkout: string, commit: string): Promise<void> {
  if ((await cleanCommit(checkout)) !== commit) {
    throw new Error(`HEAD has moved from ${commit} while ${suite} ran`);
  }
  const file = fileOf(checkout, commit);
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${suite}\n`);
}
