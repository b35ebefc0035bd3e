import { statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { type Context, STEP_MS_MAX } from '@wherry/clusters/home';
import { findSystemProgram, isExecutable } from '@wherry/daemon';
import { architectureOf } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { userCache } from '../bundles/cache-folders.ts';
import { confirmInstall, type InstallOptions } from '../engine/install.ts';
import { runProgram } from '../host/run-program.ts';
import {
  chosenComponents,
  type OfficialComponent,
  type OfficialFlags,
  type OfficialPrograms,
  officialComponents,
} from '../state/official.ts';
import { cacheOf, fetchProgram, releaseFolder } from './fetch-program.ts';

/** The first etcd with pre-vote and a log in JSON. */
const ETCD_VERSION_MIN = '3.4';

/**
 * Finds the programs of `--official`: in the named folder, where the cluster last had them, on PATH, or in the user's
 * cache, into which it fetches what is still missing.
 * @returns undefined if the cluster has none
 * @throws Failure that says how to get a missing program
 */
export async function findOfficialPrograms(
  context: Context,
  { official, officialDir }: OfficialFlags,
  recorded: OfficialPrograms | undefined,
  options: InstallOptions,
): Promise<OfficialPrograms | undefined> {
  const components = chosenComponents(official, recorded);
  if (components.length === 0) return undefined;
  const named = namedFolders(officialDir);
  const path = (context.environment['PATH'] ?? '').split(delimiter);
  const pathOf = (component: OfficialComponent): string | undefined => {
    const { program, conda } = officialComponents[component];
    const within = (folders: readonly string[]) => folders.map((folder) => resolve(folder, program));
    const others = [...path.filter((folder) => folder !== ''), join(cacheOf(context, conda), 'bin')];
    if (context.platform === 'linux') others.push(releaseFolder(context, program, architectureOf(process.arch)));
    return [...within(named), recorded?.[component]?.path ?? '', ...within(others)].find(isExecutable);
  };
  await install(context, components, (component) => pathOf(component) !== undefined, options);
  const found = components.map(async (component) => {
    const file = pathOf(component);
    const { program, conda } = officialComponents[component];
    if (file === undefined) throw new Failure(`${cacheOf(context, conda)} has no ${program}: remove it and try again`);
    return [component, { path: file, version: await readVersion(context, component, file) }] as const;
  });
  return Object.fromEntries(await Promise.all(found));
}

/**
 * The folder of `--official-dir`, and its `bin`.
 * @throws Failure if it does not exist
 */
export function namedFolders(officialDir: string | undefined): readonly string[] {
  if (officialDir === undefined) return [];
  const folder = resolve(officialDir);
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new Failure(`Cannot use --official-dir ${folder}: there is no such folder`);
  return [folder, join(folder, 'bin')];
}

async function install(
  context: Context,
  components: readonly OfficialComponent[],
  isFound: (component: OfficialComponent) => boolean,
  options: InstallOptions,
): Promise<void> {
  const missing = components.filter((component) => !isFound(component));
  if (missing.length === 0) return;
  const micromamba = findSystemProgram('micromamba', context.environment);
  const canDownload = context.platform === 'linux' && findSystemProgram('curl', context.environment) !== undefined;
  const programs = missing.map((component) => officialComponents[component].program).join(', ');
  const advice = 'on PATH or in the folder of --official-dir (downloads: kubernetes.io/releases/download, etcd.io)';
  if (micromamba === undefined && !canDownload) {
    throw new Failure(
      `Cannot find ${programs}: install micromamba, with which wherry fetches what is missing from conda-forge, or put it ${advice}`,
    );
  }
  const packages = [...new Set(missing.map((component) => officialComponents[component].conda))];
  const what = micromamba === undefined ? programs : `${packages.join(', ')} from conda-forge`;
  const cache = join(userCache(context.environment), 'official');
  await confirmInstall(
    context,
    `${what} into ${cache}`,
    micromamba === undefined ? 'curl' : 'micromamba',
    options,
    `put ${programs} ${advice}`,
  );

  const architecture = canDownload ? architectureOf(process.arch) : undefined;
  for (const component of missing) {
    // One package of conda-forge has several programs.
    if (isFound(component)) continue;
    const { program, conda } = officialComponents[component];
    const wanted = { program, conda, micromamba, architecture, isFound: () => isFound(component) };
    await fetchProgram(context, wanted, options.say).catch((cause: unknown) => {
      context.signal.throwIfAborted();
      throw new Failure(`Cannot install ${what}: put ${programs} ${advice}`, { cause });
    });
  }
}

async function readVersion(context: Context, component: OfficialComponent, file: string): Promise<string> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(STEP_MS_MAX)]);
  const output = await runProgram(file, ['--version'], { environment: context.environment, signal });
  const version = (component === 'etcd' ? /^etcd Version: (\d\S+)/m : /^Kubernetes v(\d\S+)/m).exec(output)?.[1];
  if (version === undefined)
    throw new Failure(`${file} is not ${officialComponents[component].program}: --version prints no version of it`);
  if (component === 'etcd' && version.localeCompare(ETCD_VERSION_MIN, 'en', { numeric: true }) < 0)
    throw new Failure(`${file} is etcd ${version}: name a folder with ${ETCD_VERSION_MIN} or newer in --official-dir`);
  return version;
}
