import type { Context } from '@wherry/clusters/home';
import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { daemonKinds } from '../state/daemon-spec.ts';
import { daemonSettings, nodeFlags } from './node-flags.ts';
import { daemonProgram } from './start.ts';

/**
 * Replaces this process with a daemon (execve), so that systemd, a container or a shell has the daemon as its direct
 * child. No record is written.
 * @throws Failure for an unknown kind; otherwise it does not return
 */
export async function execDaemon(context: Context, kind: string, flags: readonly string[]): Promise<never> {
  const known = daemonKinds.find((name) => name === kind);
  if (known === undefined) {
    const advice = didYouMean(kind, daemonKinds) ?? `: it is one of ${daemonKinds.join(', ')}`;
    throw new Failure(`There is no daemon "${kind}"${advice}`);
  }
  const program = await daemonProgram(context, known);
  if (process.execve === undefined) {
    throw new Failure(`Cannot run ${kind}: Node.js has no execve on ${context.platform}`);
  }
  const command = [context.node, ...nodeFlags(known), program, ...flags];
  return process.execve(context.node, command, { ...daemonSettings, ...context.environment });
}
