import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context.ts';
import { runProgram } from '../daemons/run-program.ts';
import { findProgram } from './host-facts.ts';

export interface InstallOptions {
  /** Told what is going to happen. */
  readonly say: (what: string) => void;
  /** Do not ask. Without a terminal nothing is asked either. */
  readonly yes?: boolean | undefined;
}

/**
 * Installs Debian packages. None is removed or replaced: where that would be needed, apt-get refuses.
 * @throws Failure when the user declines or apt-get fails
 */
export async function installPackages(
  context: Context,
  wanted: readonly string[],
  { say, yes }: InstallOptions,
): Promise<void> {
  // RUNLEVEL=1 keeps a Debian without systemd from starting the engine itself, without the runtime that it needs.
  const environment = { ...context.environment, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1', LC_ALL: 'C' };
  const run = (program: string, ...args: string[]): Promise<string> =>
    runProgram(program, args, { environment, signal: context.signal });
  const lacks = (program: string): boolean => findProgram(program, context.environment['PATH']) === undefined;
  // Nodes do without busybox, but the sample images would have no shell.
  const packages = [...wanted, ...(lacks('busybox') ? ['busybox-static'] : [])];
  const wantsCommand = wanted.includes('docker.io') && lacks('docker');
  const list = `${packages.join(', ')}${wantsCommand ? ' (with docker-cli where that is a package of its own)' : ''}`;
  if (yes !== true && context.terminal.canAsk) {
    const answer = await context.terminal.ask(`Install ${list} with apt-get? [y/N] `);
    if (!/^y(es)?$/i.test(answer?.trim() ?? ''))
      throw new Failure(`Did not install ${list}: install them yourself, or allow it with --yes`);
  }
  say(`installing ${list} with apt-get`);
  try {
    await run('apt-get', '-qq', 'update');
    if (wantsCommand && (await run('apt-cache', '--names-only', 'search', '^docker-cli$')) !== '')
      packages.push('docker-cli');
    await run('apt-get', '-qq', '-y', '--no-install-recommends', '--no-remove', '--no-upgrade', 'install', ...packages);
  } catch (cause) {
    throw new Failure(`Cannot install ${packages.join(', ')} (wherry never removes a package to make room)`, { cause });
  }
}
