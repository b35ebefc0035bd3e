// After `sudo wherry up`, the user who called sudo needs the kubeconfig.
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { chmod, chown } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { mergeKubeconfig } from '../host/merge-kubeconfig.ts';

interface CallingUser {
  readonly uid: number;
  readonly gid: number;
}

/** The script writes under client-go's lock. With `set -C`, the redirection fails if the lock file exists. */
const WRITE_SCRIPT = `set -e; umask 077; mkdir -p "$(dirname "$1")"
(set -C; : >"$1.lock"); trap 'rm -f "$1.lock"' EXIT
cat >"$1.new"; mv "$1.new" "$1"`;

/**
 * Hands the kubeconfig to the user who called sudo. If that user cannot reach the cluster's folder, as under /root, it
 * is copied to their ~/.wherry, where their `wherry` finds it.
 * @returns the path to show to the user
 */
export async function shareKubeconfig(context: Context, layout: ClusterLayout): Promise<string> {
  const user = callingUser(context);
  if (user === undefined) {
    return layout.kubeconfig;
  }
  await chown(layout.kubeconfig, user.uid, user.gid);
  // Grant only traversal: everything else in these folders stays private to root.
  for (const folder of [context.home, layout.folder]) {
    await chmod(folder, statSync(folder).mode | 0o011);
  }
  if (asUser(user, 'test -r "$1"', layout.kubeconfig) === undefined) {
    return layout.kubeconfig;
  }
  const copy = copyPath(user, layout);
  const problem = copy === undefined ? 'no home folder' : updateCopy(user, copy, layout);
  if (copy !== undefined && problem === undefined) {
    return copy;
  }
  context.terminal.err(`  ! cannot give the kubeconfig to user ${user.uid}, so only root can read it: ${problem}`);
  return layout.kubeconfig;
}

/** @returns the error, if any */
function updateCopy(user: CallingUser, copy: string, layout: ClusterLayout): string | undefined {
  const read = runAsUser(user, '[ ! -e "$1" ] || cat "$1"', copy);
  const merged = read.status === 0 ? mergeKubeconfig(read.stdout, readFileSync(layout.kubeconfig, 'utf8')) : undefined;
  if (merged === undefined) {
    return `${copy} cannot be read as a kubeconfig. Repair or remove it`;
  }
  return asUser(user, WRITE_SCRIPT, copy, Buffer.from(merged));
}

/** Removes the copy that `shareKubeconfig` made. Call it before the cluster's own kubeconfig is deleted. */
export function removeSharedKubeconfig(context: Context, layout: ClusterLayout): void {
  const user = callingUser(context);
  const copy = user && copyPath(user, layout);
  if (user === undefined || copy === undefined || copy === layout.kubeconfig || !existsSync(layout.kubeconfig)) {
    return;
  }
  const remove = 'if cmp -s - "$1"; then rm "$1" && rmdir --ignore-fail-on-non-empty "$(dirname "$1")"; fi';
  const problem = asUser(user, remove, copy, readFileSync(layout.kubeconfig));
  if (problem !== undefined) {
    throw new Failure(`Cannot remove ${copy}: ${problem}`);
  }
}

function callingUser({ userId, environment }: Context): CallingUser | undefined {
  const uid = Number(environment['SUDO_UID']);
  const gid = Number(environment['SUDO_GID']);
  return userId === 0 && uid > 0 && gid >= 0 ? { uid, gid } : undefined;
}

/** Avoids overwriting the kubeconfig of the user's own cluster of the same name. */
function copyPath({ uid }: CallingUser, { name, folder }: ClusterLayout): string | undefined {
  const home = spawnSync('getent', ['passwd', String(uid)], { encoding: 'utf8' }).stdout?.split(':')[5];
  if (!home) {
    return undefined;
  }
  const own = join(home, '.wherry', name);
  const isTaken =
    own !== folder && ['cluster.json', 'container.json', 'machines.json'].some((file) => existsSync(join(own, file)));
  return join(own, isTaken ? 'kubeconfig-root' : 'kubeconfig');
}

/**
 * Runs a shell command as the user, so that a symlink in their folders cannot redirect root.
 * @returns the error, if any
 */
function asUser(user: CallingUser, script: string, path: string, input?: Buffer): string | undefined {
  const { status, stderr, error } = runAsUser(user, script, path, input);
  return status === 0 ? undefined : (error?.message ?? stderr.trim());
}

function runAsUser(user: CallingUser, script: string, path: string, input?: Buffer): SpawnSyncReturns<string> {
  return spawnSync('/bin/sh', ['-c', script, 'sh', path], { ...user, cwd: '/', input, encoding: 'utf8' });
}
