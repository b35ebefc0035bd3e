import { existsSync } from 'node:fs';
import { copyFile, mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { identify, signalProcess } from '../../../packages/clusters/src/host/process-identity.ts';
import { type ListedProcess, listProcesses } from '../../../packages/clusters/src/host/process-list.ts';
import { packCheckout } from '../../harness/npm-pack.ts';
import { succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';

export interface InstalledPackage {
  /** Holds all of the below, outside of the checkout. Tests may make folders in it. */
  readonly folder: string;
  readonly tarball: string;
  /** The npm project that has installed it: readable by every user, and writable by none. */
  readonly project: string;
  /** `node_modules/wherry` of the project. */
  readonly root: string;
  /** `node_modules/.bin/wherry` of the project. */
  readonly command: string;
}

const SLOW = { timeoutMs: 300_000 };

/**
 * Packs the checkout and installs the tarball as a user would, without asking a registry.
 * @param suite names the folder, so that a run removes what a killed run of the same suite left
 */
export async function installPackage(suite: string): Promise<InstalledPackage> {
  const folder = testFolder(suite);
  await removePackage({ folder });
  await mkdir(folder);
  try {
    return await installInto(folder);
  } catch (error) {
    await removePackage({ folder });
    throw error;
  }
}

async function installInto(folder: string): Promise<InstalledPackage> {
  const tarball = await packCheckout(folder, { npm_config_offline: 'true' });
  const project = join(folder, 'project');
  await mkdir(project);
  await writeFile(join(project, 'package.json'), '{ "private": true }');
  await succeed('npm', ['install', tarball, '--ignore-scripts', ...offline(folder)], { cwd: project, ...SLOW });
  // A project may have a package of Node.js, which spares the launcher its download.
  const node = join(project, 'node_modules', `node-${process.platform}-${process.arch}`, 'bin', 'node');
  await mkdir(dirname(node), { recursive: true });
  await copyFile(process.execPath, node);
  await succeed('chmod', ['a+rx', folder]);
  await succeed('chmod', ['-R', 'a+rX,a-w', project]);
  const modules = join(project, 'node_modules');
  return { folder, tarball, project, root: join(modules, 'wherry'), command: join(modules, '.bin', 'wherry') };
}

/** Flags for npm with an empty cache and no registry: the package has no dependency. */
export function offline(folder: string): readonly string[] {
  return ['--offline', `--cache=${join(folder, 'npm-cache')}`, '--no-audit', '--no-update-notifier'];
}

/** Kills the processes that run from the folder, and removes it. Take clusters with containers down first. */
export async function removePackage({ folder }: Pick<InstalledPackage, 'folder'>): Promise<void> {
  killProcessesOf(folder);
  if (!existsSync(folder)) {
    return;
  }
  await succeed('chmod', ['-R', 'u+w', folder]);
  await rm(folder, { recursive: true, maxRetries: 5 });
}

/** The processes that run a file below the folder. */
export function processesOf(folder: string): readonly ListedProcess[] {
  return listProcesses().filter(({ command }) => command.some((word) => word.includes(`${folder}/`)));
}

export function killProcessesOf(folder: string): void {
  for (const { pid } of processesOf(folder)) {
    const identity = identify(pid);
    if (identity !== undefined) {
      signalProcess(identity, 'SIGKILL');
    }
  }
}
