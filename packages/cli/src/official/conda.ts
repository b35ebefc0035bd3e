import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { renameDurably } from '@wherry/daemon';
import { hasCode } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';

const INSTALL_MS_MAX = 600_000;

/**
 * Installs packages of conda-forge into a folder, which appears whole or not at all, also if several processes ask for
 * it at once. Does nothing if it exists.
 * @param packages each with its version, `name=1.2.3`
 * @throws Failure with micromamba's output
 */
export async function installFromConda(
  folder: string,
  packages: readonly string[],
  { environment, signal }: Parameters<typeof runProgram>[2],
  micromamba = 'micromamba',
): Promise<void> {
  if (existsSync(folder)) {
    return;
  }
  await mkdir(join(folder, '..'), { recursive: true });
  const scratch = await mkdtemp(`${folder}.`);
  const tree = join(scratch, 'tree');
  // micromamba would write its downloads, locks and list of environments to the user's home. The user's settings, such
  // as a mirror, still apply.
  const settings = ['.mambarc', '.condarc'].map((name) => join(homedir(), name)).find(existsSync);
  const own = {
    HOME: scratch,
    XDG_CACHE_HOME: scratch,
    MAMBA_ROOT_PREFIX: scratch,
    CONDA_PKGS_DIRS: join(scratch, 'pkgs'),
  };
  try {
    await runProgram(
      micromamba,
      ['create', '-y', '-q', '-p', tree, '--override-channels', '-c', 'conda-forge', ...packages],
      {
        environment: { CONDARC: settings, ...environment, ...own },
        signal: AbortSignal.any([AbortSignal.timeout(INSTALL_MS_MAX), ...(signal === undefined ? [] : [signal])]),
      },
    );
    await renameDurably(tree, folder);
  } catch (error) {
    // Another process was faster.
    if (!hasCode(error, 'ENOTEMPTY', 'EEXIST')) {
      throw error;
    }
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
