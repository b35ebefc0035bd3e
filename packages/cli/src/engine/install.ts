import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';

export interface InstallOptions {
  /** Reports each action before it starts. */
  readonly say: (what: string) => void;
  /** The user has consented, so nothing is asked. */
  readonly yes?: boolean | undefined;
}

/**
 * Installs Debian packages. apt-get fails instead of removing or replacing an installed package.
 * @throws Failure without the user's consent, or if apt-get fails
 */
export async function installPackages(
  context: Context,
  wanted: readonly string[],
  options: InstallOptions,
): Promise<void> {
  // Without systemd, RUNLEVEL=1 stops the package from starting dockerd, which would then lack our runtime wrapper.
  const environment = { ...context.environment, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1', LC_ALL: 'C' };
  const run = (program: string, ...args: string[]): Promise<string> =>
    runProgram(program, args, { environment, signal: context.signal });
  const lacks = (program: string): boolean => findSystemProgram(program, context.environment) === undefined;
  // Nodes do not need busybox, but the sample images get their shell from it.
  const packages = [...wanted, ...(lacks('busybox') ? ['busybox-static'] : [])];
  const wantsCommand = wanted.includes('docker.io') && lacks('docker');
  const list = `${packages.join(', ')}${wantsCommand ? ' (with docker-cli where that is a package of its own)' : ''}`;
  await confirmInstall(context, list, 'apt-get', options, `run "apt-get install ${packages.join(' ')}"`);
  try {
    await run('apt-get', '-qq', 'update');
    if (wantsCommand && (await run('apt-cache', '--names-only', 'search', '^docker-cli$')) !== '') {
      packages.push('docker-cli');
    }
    await run('apt-get', '-qq', '-y', '--no-install-recommends', '--no-remove', '--no-upgrade', 'install', ...packages);
  } catch (cause) {
    throw new Failure(`Cannot install ${packages.join(', ')} (wherry never removes a package to make room)`, { cause });
  }
}

/**
 * Gets the user's consent, by `--yes` or on a terminal, and then says what is installed.
 * @param byHand what the user can do instead
 * @throws Failure without consent
 */
export async function confirmInstall(
  { terminal }: Context,
  list: string,
  tool: string,
  { say, yes }: InstallOptions,
  byHand?: string,
): Promise<void> {
  if (yes !== true) {
    const answer = terminal.canAsk ? await terminal.ask(`Install ${list} with ${tool}? [y/N] `) : undefined;
    if (!/^y(es)?$/i.test(answer?.trim() ?? '')) {
      const reason = terminal.canAsk ? '' : ', since there is no terminal to ask on';
      const other = byHand === undefined ? '' : `, or ${byHand}`;
      throw new Failure(`Did not install ${list}${reason}: allow it with --yes${other}`);
    }
  }
  say(`installing ${list} with ${tool}`);
}
