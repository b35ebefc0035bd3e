import { closeSync, existsSync, openSync, readSync, realpathSync, statSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram, isExecutable, writeAtomically } from '@wherry/daemon';
import { type Architecture, architectureOf } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { userCache } from '../../bundles/cache-folders.ts';
import { confirmInstall } from '../../engine/install.ts';
import { cacheFolders, fetchProgram, releaseFolder } from '../../official/fetch-program.ts';
import { namedFolders } from '../../official/find-programs.ts';
import { isOfEtcd, type OutsideProgram } from '../../official/outside-programs.ts';
import { versionOf } from './program-version.ts';
import { type ControlPlane, seriesOf, unsuitability } from './suitable-versions.ts';

export interface Search {
  /** The machine's architecture, which may differ from this host's. */
  readonly architecture: Architecture;
  readonly controlPlane: ControlPlane;
  /** A program that is not found is fetched, and the search fails without it. */
  readonly needed: readonly OutsideProgram[];
  /** These programs are fetched if that is possible. Only the first failure is reported. */
  readonly wanted: readonly OutsideProgram[];
  /** These programs are taken only if they are already available. */
  readonly accepted: readonly OutsideProgram[];
  readonly officialDir?: string | undefined;
  /** Where an earlier installation has put its programs. */
  readonly installed?: string;
  readonly yes?: boolean | undefined;
}

/**
 * A failed fetch is not repeated for this long. Without a network, an attempt can take as long as the start of a
 * cluster.
 */
const RETRY_AFTER_MS = 24 * 3_600_000;
const VERSION_MS_MAX = 120_000;

/**
 * Finds programs for Linux where `--official` finds its own: in the named folder, on PATH if the version suits, or in the user's cache. What
 * is missing comes from its maker's release, or failing that from conda-forge.
 * @returns their paths
 * @throws Failure that says how to get a missing program
 */
export async function findOutsidePrograms(
  context: Context,
  search: Search,
  progress: Progress,
): Promise<ReadonlyMap<OutsideProgram, string>> {
  const programs = new Set([...search.needed, ...search.wanted, ...search.accepted]);
  const atHand = new Map<OutsideProgram, string | undefined>();
  for (const program of programs) {
    atHand.set(program, await findAtHand(context, search, program, progress));
  }
  const locate = (program: OutsideProgram): string | undefined =>
    atHand.get(program) ?? findInCache(context, search, program);
  const isMissing = (program: OutsideProgram): boolean => locate(program) === undefined;
  const isDue = (program: OutsideProgram): boolean => {
    const failure = statSync(failureFile(context, search, program), { throwIfNoEntry: false });
    return failure === undefined || context.clock.now() - failure.mtimeMs > RETRY_AFTER_MS;
  };
  const missing = [...search.needed, ...search.wanted.filter(isDue)].filter(isMissing);
  // conda-forge builds these programs only for x86.
  const isX86 = architectureOf(process.arch) === 'amd64' && search.architecture === 'amd64';
  const canUseConda = context.platform === 'linux' && isX86;
  const micromamba = canUseConda ? findSystemProgram('micromamba', context.environment) : undefined;
  if (search.needed.some(isMissing)) {
    const what = `${missing.join(', ')} into ${join(userCache(context.environment), 'official')}`;
    const options = { say: (text: string) => progress.note(text), yes: search.yes };
    await confirmInstall(context, what, micromamba === undefined ? 'curl' : 'curl and micromamba', options);
  }

  for (const program of missing) {
    // One package of conda-forge has several programs, and so has etcd's archive.
    if (!isMissing(program)) {
      continue;
    }
    const isFound = (): boolean => !isMissing(program);
    const wanted = {
      program,
      series: seriesOf(search.controlPlane),
      micromamba,
      architecture: search.architecture,
      isFound,
    };
    try {
      await progress.step(
        `fetching ${program}`,
        () => fetchProgram(context, wanted, (text) => progress.note(text)),
        (origin) => `${program} fetched from ${origin}`,
      );
    } catch (cause) {
      context.signal.throwIfAborted();
      if (search.needed.includes(program)) {
        throw new Failure(`Cannot get ${program} (you can put it into the folder of --official-dir)`, { cause });
      }
      const file = failureFile(context, search, program);
      if (!existsSync(file)) {
        progress.note(
          `continuing without ${program}, which cannot be fetched. ${file} says why; remove it to try again`,
        );
      }
      await mkdir(dirname(file), { recursive: true });
      await writeAtomically(file, `${describeError(cause)}\n`);
    }
  }

  const found = new Map<OutsideProgram, string>();
  for (const program of programs) {
    const path = locate(program);
    if (path !== undefined) {
      found.set(program, realpathSync(path));
    }
  }
  return found;
}

/** Holds the error of the latest attempt to fetch a wanted program. */
const failureFile = (context: Context, search: Search, program: OutsideProgram): string =>
  `${releaseFolder(context, program, search.architecture)}.failed`;

/**
 * The programs that are there before any download: the user's choice, that of an earlier installation, or one on PATH.
 * Only the last may be there by chance, so only that is passed over if its version does not suit.
 */
async function findAtHand(
  context: Context,
  search: Search,
  program: OutsideProgram,
  progress: Progress,
): Promise<string | undefined> {
  const canRun = context.platform === 'linux' && architectureOf(process.arch) === search.architecture;
  const [named] = programsIn(namedFolders(search.officialDir), program, search);
  if (named !== undefined) {
    const problem = canRun ? await versionProblem(context, search, program, named) : undefined;
    if (problem !== undefined) {
      progress.note(`${named} ${problem}. It is used, since --official-dir has it`);
    }
    return named;
  }
  const [installed] = programsIn([search.installed ?? ''], program, search);
  // Debian 12 and Ubuntu 24.04 have an etcd that is too old for kubeadm.
  if (installed !== undefined || isOfEtcd(program) || !canRun) {
    return installed;
  }

  const onPath = programsIn((context.environment['PATH'] ?? '').split(delimiter), program, search);
  for (const file of new Set(onPath.map((each) => realpathSync(each)))) {
    const problem = await versionProblem(context, search, program, file);
    if (problem === undefined) {
      return file;
    }
    progress.note(`${file} is not used: it ${problem}`);
  }
  return undefined;
}

async function versionProblem(
  context: Context,
  { controlPlane }: Search,
  program: OutsideProgram,
  file: string,
): Promise<string | undefined> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(VERSION_MS_MAX)]);
  // A program that fails or hangs here would do so on the machine too.
  const version = await versionOf({ ...context, signal }, program, file).catch(() => undefined);
  context.signal.throwIfAborted();
  return unsuitability(program, version, controlPlane);
}

function findInCache(context: Context, search: Search, program: OutsideProgram): string | undefined {
  const { architecture, controlPlane } = search;
  const folders = cacheFolders(context, { program, architecture, series: seriesOf(controlPlane) });
  return programsIn(folders, program, search)[0];
}

function programsIn(folders: readonly string[], program: OutsideProgram, { architecture }: Search): readonly string[] {
  return folders
    .filter((folder) => folder !== '')
    .map((folder) => resolve(folder, program))
    .filter((file) => isExecutable(file) && isProgramItself(file, architecture));
}

/** The values of `e_machine` in an ELF header. */
const elfMachines: Readonly<Record<Architecture, number>> = { amd64: 62, arm64: 183 };
const ELF_MACHINE_OFFSET = 18;

/** A script, a program for macOS, or a link to a launcher such as `snap` would not work on the machine. */
function isProgramItself(file: string, architecture: Architecture): boolean {
  if (!basename(realpathSync(file)).startsWith(basename(file))) {
    return false;
  }
  const header = Buffer.alloc(ELF_MACHINE_OFFSET + 2);
  const descriptor = openSync(file, 'r');
  try {
    readSync(descriptor, header);
  } finally {
    closeSync(descriptor);
  }
  const isElf = header.toString('latin1', 0, 4) === '\x7fELF';
  return isElf && header.readUInt16LE(ELF_MACHINE_OFFSET) === elfMachines[architecture];
}
