import { spawn } from 'node:child_process';
import type { Context } from '@wherry/clusters/home';
import { commandLineFile } from '../bundles/programs.ts';

/**
 * Starts `wherry fault keep`, which ends faults that are due. It is detached, so it survives this process.
 * @param flag selects the cluster
 */
export function startFaultExpiry(context: Context, flag: string): void {
  const child = spawn(context.node, [commandLineFile(context.root), 'fault', 'keep', flag], {
    detached: true,
    stdio: 'ignore',
    env: { ...context.environment, WHERRY_HOME: context.home },
  });
  child.on('error', (error) => context.terminal.err(`This fault will not end automatically: ${error.message}`));
  child.unref();
}
