import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import type { Architecture } from '@wherry/images';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { userCache } from '../bundles/cache-folders.ts';
import { installFromConda } from './conda.ts';
import { downloadProgram } from './download.ts';
import { isOfEtcd, type OutsideProgram, releaseOf } from './outside-programs.ts';

export interface WantedProgram {
  readonly program: OutsideProgram;
  /** Its package on conda-forge, if it has one. */
  readonly conda: string | undefined;
  readonly micromamba: string | undefined;
  /** For the maker's release, which is built for Linux. Undefined if that cannot be used. */
  readonly architecture: Architecture | undefined;
  readonly isFound: () => boolean;
}

/**
 * Fetches a program into the user's cache: from conda-forge, or failing that from its maker's release.
 * @returns where it came from
 * @throws Failure
 */
export async function fetchProgram(
  context: Context,
  { program, conda, micromamba, architecture, isFound }: WantedProgram,
  say: (text: string) => void,
): Promise<string> {
  const requireFound = (folder: string): void => {
    if (!isFound()) throw new Failure(`${folder} has no usable ${program}: remove it and try again`);
  };
  if (conda !== undefined && micromamba !== undefined) {
    try {
      await installFromConda(cacheOf(context, conda), [conda], context, micromamba);
      requireFound(cacheOf(context, conda));
      return 'conda-forge';
    } catch (error) {
      context.signal.throwIfAborted();
      if (architecture === undefined) throw error;
      say(`cannot get ${program} from conda-forge, so its maker is asked: ${describeError(error)}`);
    }
  }
  if (architecture === undefined) throw new Failure(`Cannot fetch ${program} without micromamba`);
  const folder = releaseFolder(context, program, architecture);
  await downloadProgram(context, releaseOf(program, architecture), join(folder, program));
  requireFound(folder);
  return "its maker's release";
}

export const cacheOf = ({ environment }: Context, conda: string): string =>
  join(userCache(environment), 'official', conda.replace('=', '-'));

export function releaseFolder({ environment }: Context, program: OutsideProgram, architecture: Architecture): string {
  const version = /[/-](v[\d.]+)[/-]/.exec(releaseOf(program, architecture).location)?.[1];
  const name = isOfEtcd(program) ? 'etcd' : program;
  return join(userCache(environment), 'official', `${name}-${version}-linux-${architecture}`);
}
