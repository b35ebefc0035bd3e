// The official programs that judge Wherry: those of its own version of Kubernetes, and the etcd that goes with them.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { KUBERNETES_MINOR } from '@wherry/formats';
import { architectureOf } from '@wherry/images';
import { downloadProgram } from '../../packages/cli/src/official/download.ts';
import { type OutsideProgram, releaseOf } from '../../packages/cli/src/official/outside-programs.ts';
import { leaveOut } from './left-out.ts';
import { repository } from './repository.ts';
import { succeed } from './run.ts';

const controlPlane: readonly OutsideProgram[] = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/**
 * The folder that has these programs: $WHERRY_OFFICIAL_DIR, or one below `.cache` with their makers' releases.
 * @throws if one cannot be had
 */
export async function fetchOfficial(programs: readonly OutsideProgram[] = controlPlane): Promise<string> {
  const { WHERRY_OFFICIAL_DIR: named } = process.env;
  const folder = named ?? join(repository, `.cache/official-1.${KUBERNETES_MINOR}`);
  const context = { environment: process.env, signal: new AbortController().signal };
  for (const program of programs) {
    const file = join(folder, program);
    if (existsSync(file)) {
      continue;
    }
    if (named !== undefined) {
      throw new Error(`WHERRY_OFFICIAL_DIR has no ${program}`);
    }
    await downloadProgram(context, releaseOf(program, architectureOf(process.arch)), file);
  }
  return folder;
}

/** As `fetchOfficial`, for tests that are skipped without the programs: see `leaveOut`. */
export function officialFolder(programs?: readonly OutsideProgram[]): Promise<string | undefined> {
  return fetchOfficial(programs).catch((error: Error) => leaveOut(`no official programs: ${error.message.trim()}`));
}

/** The scheduler and the controller-manager are beside it. */
export async function officialApiServerProgram(): Promise<string | undefined> {
  const folder = await officialFolder();
  return folder === undefined ? undefined : join(folder, 'kube-apiserver');
}

/** Such as `1.37.3`. A recording names the version that gave it. */
export async function versionOfOfficial(file: string): Promise<string> {
  const output = await succeed(file, ['--version']);
  const version = /\d+\.\d+\.\d+\S*/.exec(output)?.[0];
  if (version === undefined) {
    throw new Error(`${file} prints no version: ${output}`);
  }
  return version;
}
