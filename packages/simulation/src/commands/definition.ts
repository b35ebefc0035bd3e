import type { Transport } from '@wherry/client';
import type * as kubectl from '@wherry/kubectl/portable';
import type { Cluster } from '@wherry/lab';
import type { Command } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';

/** What a command in a simulation has besides kubectl's context. */
export interface Context extends kubectl.Context {
  readonly cluster: SimulatedCluster;
  /**
   * Time passes while a command waits for this transport.
   * @param address by default that of the API
   */
  readonly connect: (address?: string) => Transport;
  /** Given by a caller that shows the daemons' health itself, so that `status` agrees with it. */
  readonly status?: Cluster['status'] | undefined;
}

/** Adds one command to its parent. Only its action may use the context. */
export type Definition = (parent: Command, context: Context) => void;

export type Definitions = Readonly<Record<string, Definition>>;
