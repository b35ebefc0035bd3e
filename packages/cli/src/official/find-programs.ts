import { statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { type Context, STEP_MS_MAX } from '@wherry/clusters/home';
import { findSystemProgram, isExecutable } from '@wherry/daemon';
import { assert } from '@wherry/formats';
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
import { cacheFolders, fetchProgram } from './fetch-program.ts';
import { skewOf } from './skew.ts';

/** The first etcd with pre-vote and a log in JSON. */
const ETCD_VERSION_MIN = '3.4';

type Found = NonNullable<OfficialPrograms[OfficialComponent]>;

/**
 * Finds the programs of `--official`: in the named folder, where the cluster last had them, on PATH if the version suits,
 * or in the user's cache, into which it fetches what is still missing.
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
  if (components.length === 0) {
    return undefined;
  }
  const named = namedFolders(officialDir);
  const found = new Map<OfficialComponent, Found>();
  for (const component of components) {
    const chosen = [...filesIn(named, component), recorded?.[component]?.path ?? ''].find(isExecutable);
    const atHand = await (chosen === undefined
      ? findOnPath(context, component, options)
      : takeChosen(context, component, chosen, options));
    if (atHand !== undefined) {
      found.set(component, atHand);
    }
  }
  const others = components.filter((component) => !found.has(component));
  await install(context, others, (component) => findInCache(context, component) !== undefined, options);
  for (const component of others) {
    const path = findInCache(context, component);
    assert(path !== undefined, () => `${component} has been fetched`);
    found.set(component, { path, version: await readVersion(context, component, path) });
  }
  return Object.fromEntries(components.map((component) => [component, found.get(component)]));
}

const filesIn = (folders: readonly string[], component: OfficialComponent): readonly string[] =>
  folders.filter((folder) => folder !== '').map((folder) => resolve(folder, officialComponents[component].program));

/** The user has named it, or the cluster's data is its own, so it is taken whatever its version. */
async function takeChosen(
  context: Context,
  component: OfficialComponent,
  path: string,
  { say }: InstallOptions,
): Promise<Found> {
  const version = await readVersion(context, component, path);
  if (component === 'etcd' && version.localeCompare(ETCD_VERSION_MIN, 'en', { numeric: true }) < 0) {
    throw new Failure(`${path} is etcd ${version}: name a folder with ${ETCD_VERSION_MIN} or newer in --official-dir`);
  }
  const skew = skewOf(component, version);
  if (skew !== undefined) {
    say(`${path} ${skew}. It is used all the same; --official-dir can name another`);
  }
  return { path, version };
}

async function findOnPath(
  context: Context,
  component: OfficialComponent,
  { say }: InstallOptions,
): Promise<Found | undefined> {
  const folders = (context.environment['PATH'] ?? '').split(delimiter);
  for (const path of filesIn(folders, component).filter(isExecutable)) {
    const version = await readVersion(context, component, path);
    const skew = skewOf(component, version);
    if (skew === undefined) {
      return { path, version };
    }
    say(`${path} is not used: it ${skew}`);
  }
  return undefined;
}

function findInCache(context: Context, component: OfficialComponent): string | undefined {
  const architecture = context.platform === 'linux' ? architectureOf(process.arch) : undefined;
  const { program } = officialComponents[component];
  return filesIn(cacheFolders(context, { program, architecture, series: 'current' }), component).find(isExecutable);
}

/**
 * The folder of `--official-dir`, and its `bin`.
 * @throws Failure if it does not exist
 */
export function namedFolders(officialDir: string | undefined): readonly string[] {
  if (officialDir === undefined) {
    return [];
  }
  const folder = resolve(officialDir);
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new Failure(`Cannot use --official-dir ${folder}: there is no such folder`);
  }
  return [folder, join(folder, 'bin')];
}

async function install(
  context: Context,
  components: readonly OfficialComponent[],
  isFound: (component: OfficialComponent) => boolean,
  options: InstallOptions,
): Promise<void> {
  const missing = components.filter((component) => !isFound(component));
  if (missing.length === 0) {
    return;
  }
  const micromamba = findSystemProgram('micromamba', context.environment);
  const canDownload = context.platform === 'linux' && findSystemProgram('curl', context.environment) !== undefined;
  const programs = missing.map((component) => officialComponents[component].program).join(', ');
  const advice = 'on PATH or in the folder of --official-dir (downloads: kubernetes.io/releases/download, etcd.io)';
  if (micromamba === undefined && !canDownload) {
    throw new Failure(
      `Cannot find ${programs}: install micromamba, with which wherry fetches what is missing from conda-forge, or put it ${advice}`,
    );
  }
  const cache = join(userCache(context.environment), 'official');
  const installer = canDownload ? 'curl' : 'micromamba';
  await confirmInstall(context, `${programs} into ${cache}`, installer, options, `put ${programs} ${advice}`);

  const architecture = canDownload ? architectureOf(process.arch) : undefined;
  for (const component of missing) {
    // One package of conda-forge has several programs.
    if (isFound(component)) {
      continue;
    }
    const { program } = officialComponents[component];
    const wanted = { program, series: 'current', micromamba, architecture, isFound: () => isFound(component) } as const;
    await fetchProgram(context, wanted, options.say).catch((cause: unknown) => {
      context.signal.throwIfAborted();
      throw new Failure(`Cannot install ${programs}: put ${programs} ${advice}`, { cause });
    });
  }
}

async function readVersion(context: Context, component: OfficialComponent, file: string): Promise<string> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(STEP_MS_MAX)]);
  const output = await runProgram(file, ['--version'], { environment: context.environment, signal });
  const version = (component === 'etcd' ? /^etcd Version: (\d\S+)/m : /^Kubernetes v(\d\S+)/m).exec(output)?.[1];
  if (version === undefined) {
    throw new Failure(`${file} is not ${officialComponents[component].program}: --version prints no version of it`);
  }
  return version;
}
