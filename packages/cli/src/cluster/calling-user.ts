// After `sudo wherry up`, kubectl is run by the user who called sudo.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { chmod, chown } from 'node:fs/promises';
import { join } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context.ts';
import type { ClusterLayout } from './layout.ts';

interface CallingUser {
  readonly uid: number;
  readonly gid: number;
}

/**
 * Gives the kubeconfig to the user who called sudo. Where the cluster's folder is out of that user's reach, as below
 * /root, a copy goes into their own ~/.wherry, where their `wherry` finds it.
 * @returns the path to tell
 */
export async function shareKubeconfig(context: Context, layout: ClusterLayout): Promise<string> {
  const user = callingUser(context);
  if (user === undefined) return layout.kubeconfig;
  await chown(layout.kubeconfig, user.uid, user.gid);
  // Passing through only: all else in them is root's and closed.
  for (const folder of [context.home, layout.folder]) await chmod(folder, statSync(folder).mode | 0o011);
  if (asUser(user, 'test -r "$1"', layout.kubeconfig) === undefined) return layout.kubeconfig;
  const copy = copyPath(user, layout);
  const write = 'umask 077; mkdir -p "$(dirname "$1")" && cat >"$1.new" && mv "$1.new" "$1"';
  const problem = copy === undefined ? 'no home folder' : asUser(user, write, copy, readFileSync(layout.kubeconfig));
  if (copy !== undefined && problem === undefined) return copy;
  context.terminal.err(`  ! cannot give the kubeconfig to user ${user.uid}, so only root can read it: ${problem}`);
  return layout.kubeconfig;
}

/** Removes the copy that `shareKubeconfig` made. To be called while the cluster's own kubeconfig is still there. */
export function removeSharedKubeconfig(context: Context, layout: ClusterLayout): void {
  const user = callingUser(context);
  const copy = user && copyPath(user, layout);
  if (user === undefined || copy === undefined || copy === layout.kubeconfig || !existsSync(layout.kubeconfig)) return;
  const remove = 'if cmp -s - "$1"; then rm "$1" && rmdir --ignore-fail-on-non-empty "$(dirname "$1")"; fi';
  const problem = asUser(user, remove, copy, readFileSync(layout.kubeconfig));
  if (problem !== undefined) throw new Failure(`Cannot remove ${copy}: ${problem}`);
}

function callingUser({ userId, environment }: Context): CallingUser | undefined {
  const [uid, gid] = [Number(environment['SUDO_UID']), Number(environment['SUDO_GID'])];
  return userId === 0 && uid > 0 && gid >= 0 ? { uid, gid } : undefined;
}

/** The user's own cluster of that name keeps its kubeconfig. */
function copyPath({ uid }: CallingUser, { name, folder }: ClusterLayout): string | undefined {
  const home = spawnSync('getent', ['passwd', String(uid)], { encoding: 'utf8' }).stdout?.split(':')[5];
  if (!home) return undefined;
  const own = join(home, '.wherry', name);
  const isTaken = own !== folder && ['cluster.json', 'container.json'].some((file) => existsSync(join(own, file)));
  return join(own, isTaken ? 'kubeconfig-root' : 'kubeconfig');
}

/** With the user's rights, so that no link in their folders leads root astray. @returns why it failed, if it did */
function asUser(user: CallingUser, line: string, path: string, input?: Buffer): string | undefined {
  const { status, stderr, error } = spawnSync('/bin/sh', ['-c', line, 'sh', path], {
    ...user,
    cwd: '/',
    input,
    encoding: 'utf8',
  });
  return status === 0 ? undefined : (error?.message ?? stderr.trim());
}
