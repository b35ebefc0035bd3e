import type { Context } from '@wherry/kubectl/portable';
import type { Cluster } from '@wherry/lab';
import type { Command } from 'commander';
import type * as actions from '../actions/index.ts';

/** The program that has these commands: `wherry`, or the terminal of a simulation. */
export interface CommandHost {
  readonly context: Context;
  /** Adds the flags that say which cluster is meant. */
  withClusterFlags(command: Command): Command;
  /** @throws Exit if the command has run elsewhere, as in a cluster's container */
  open(command: Command, purpose: Purpose): Promise<Cluster>;
  loadActions(): Promise<typeof actions>;
}

/** `status` and `logs` also work on a cluster that is down, and `logs` on a copy of its folder. `faults` only reads their record. */
export type Purpose = 'status' | 'logs' | 'faults' | 'operate';

/** Opens the cluster that a command means, and gives it to `work`. */
export async function withCluster(
  host: CommandHost,
  command: Command,
  purpose: Purpose,
  work: (loaded: typeof actions, cluster: Cluster) => Promise<void>,
): Promise<void> {
  const cluster = await host.open(command, purpose);
  await work(await host.loadActions(), cluster);
}
