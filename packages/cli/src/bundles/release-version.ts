import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCheckout } from './programs.ts';

export interface ReleaseVersion {
  /** The version in package.json, for example `0.1.0`. */
  readonly version: string;
  /** 40 hex digits. Absent if the sources did not come from git, or git is not installed. */
  readonly commit?: string;
  /** Whether tracked files differed from the commit. */
  readonly isDirty: boolean;
}

/** The contents of `RELEASE_FILE`. */
export interface ReleaseRecord extends ReleaseVersion {
  /** SHA-256 (hex) of the version and of all other files of the release. */
  readonly digest: string;
}

export const RELEASE_FILE = 'lib/release.json';

/** `git archive` substitutes the commit here (see .gitattributes). npm installs GitHub URLs from such an archive. */
const ARCHIVED_COMMIT = '$Format:%H$';

export function releaseVersion(root: string): ReleaseVersion {
  if (!isCheckout(root)) {
    return readRelease(root);
  }
  const { version }: { version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const commit = git(root, ['rev-parse', 'HEAD']) ?? ARCHIVED_COMMIT;
  if (!/^[0-9a-f]+$/.test(commit)) {
    return { version, isDirty: false };
  }
  return { version, commit, isDirty: Boolean(git(root, ['status', '--porcelain', '--untracked-files=no'])) };
}

export function readRelease(root: string): ReleaseRecord {
  return JSON.parse(readFileSync(join(root, RELEASE_FILE), 'utf8'));
}

/** Returns a text such as `commit 2d6f076a1b2c`. */
export function describeCommit({ commit, isDirty }: ReleaseVersion): string {
  return `commit ${commit?.slice(0, 12) ?? 'unknown'}${isDirty ? '-dirty' : ''}`;
}

/** Returns a version such as `0.1.0+2d6f076a1b2c`. A link of the playground names it. */
export function versionWithCommit({ version, commit, isDirty }: ReleaseVersion): string {
  return `${version}+${commit?.slice(0, 12) ?? 'unknown'}${isDirty ? '-dirty' : ''}`;
}

/** @returns undefined when git is not installed, or the folder is not the root of a repository */
function git(root: string, args: readonly string[]): string | undefined {
  if (!existsSync(join(root, '.git'))) {
    return undefined;
  }
  // Git refuses a repository owned by another user. Trusting it is safe: this process already runs its code.
  const settings = ['-c', `safe.directory=${root}`, '--no-optional-locks', `--git-dir=${join(root, '.git')}`];
  const { status, stdout } = spawnSync('git', [...settings, ...args], { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}
