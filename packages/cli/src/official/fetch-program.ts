import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import type { Architecture } from '@wherry/images';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { userCache } from '../bundles/cache-folders.ts';
import { installFromConda } from './conda.ts';
import { downloadProgram } from './download.ts';
import { condaPackageOf, isOfEtcd, type OutsideProgram, releaseOf, type Series } from './outside-programs.ts';

export interface WantedProgram {
  readonly program: OutsideProgram;
  readonly series: Series;
  readonly micromamba: string | undefined;
  /**
   * The architecture of the maker's release, which is built for Linux. It is undefined if that release cannot be used.
   */
  readonly architecture: Architecture | undefined;
  readonly isFound: () => boolean;
}

/**
 * Fetches a program into the user's cache: from its maker's release, or failing that from conda-forge.
 * @returns where it came from
 * @throws Failure
 */
export async function fetchProgram(
  context: Context,
  { program, series, micromamba, architecture, isFound }: WantedProgram,
  say: (text: string) => void,
): Promise<string> {
  const requireFound = (folder: string): void => {
    if (!isFound()) {
      throw new Failure(`${folder} has no usable ${program}: remove it and try again`);
    }
  };
  const conda = micromamba === undefined ? undefined : condaPackageOf(program, series);
  if (architecture !== undefined) {
    try {
      const folder = releaseFolder(context, program, architecture, series);
      await downloadProgram(context, releaseOf(program, architecture, series), join(folder, program));
      requireFound(folder);
      return "its maker's release";
    } catch (error) {
      context.signal.throwIfAborted();
      if (conda === undefined) {
        throw error;
      }
      say(`cannot get ${program} from its maker, so conda-forge is asked: ${describeError(error)}`);
    }
  }
  if (conda === undefined) {
    throw new Failure(`Cannot fetch ${program} without micromamba`);
  }
  await installFromConda(cacheOf(context, conda), [conda], context, micromamba);
  requireFound(cacheOf(context, conda));
  return 'conda-forge';
}

/** The folders of the user's cache in which a fetched program may be. */
export function cacheFolders(
  context: Context,
  { program, architecture, series }: Pick<WantedProgram, 'program' | 'architecture' | 'series'>,
): readonly string[] {
  const conda = condaPackageOf(program, series);
  return [
    ...(architecture === undefined ? [] : [releaseFolder(context, program, architecture, series)]),
    ...(conda === undefined ? [] : [join(cacheOf(context, conda), 'bin')]),
  ];
}

const cacheOf = ({ environment }: Context, conda: string): string =>
  join(userCache(environment), 'official', conda.replace('=', '-'));

export function releaseFolder(
  { environment }: Context,
  program: OutsideProgram,
  architecture: Architecture,
  series: Series = 'current',
): string {
  const version = /[/-](v[\d.]+)[/-]/.exec(releaseOf(program, architecture, series).location)?.[1];
  const name = isOfEtcd(program) ? 'etcd' : program;
  return join(userCache(environment), 'official', `${name}-${version}-linux-${architecture}`);
}
