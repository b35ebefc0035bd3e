// What differs between the kinds of cluster, as in kind's pkg/cluster/internal/providers/provider.go. All else is in the
// commands, which are written for daemons on the host where they run.
import type { Command } from 'commander';
import type { Forwarded } from '../container/forward.ts';
import type { Context } from '../context/context.ts';
import type { MachineCluster } from '../machines/machine-cluster.ts';
import type { MachineFlags } from '../machines/settings.ts';
import type { FaultSite } from '../operations/fault-site.ts';
import type { ImportOptions } from '../operations/image.ts';
import type { ClusterLayout } from '../state/layout.ts';

/** A cluster as the user's host sees it. */
export interface Provider {
  /** Why no host can join a cluster of this kind. */
  readonly joinObstacle?: string;
  up(flags: MachineFlags): Promise<void>;
  down(remove: boolean): Promise<void>;
  status(output: 'json' | undefined): Promise<void>;
  doctor(output: 'json' | undefined): Promise<void>;
  shell(node: string, words: readonly string[]): Promise<void>;
  loadImage(source: string): Promise<void>;
  importFolder(folder: string, reference: string, options: ImportOptions): Promise<void>;
  copyLogs(folder: string): Promise<void>;
  /**
   * For a command that needs the daemons and files that `wherry up` manages.
   * @param instead what to do on a machine, where kubeadm manages them
   * @throws Failure with that advice
   */
  requireOwnDaemons(command: Command, instead: string): Promise<void>;
  /**
   * For a command that must run on the host of the nodes.
   * @throws Exit if that is a container, after the user's command has run in it
   */
  enter(entry?: Entry): Promise<Nodes>;
}

/** How a command runs in a container. By default it has the words that the user typed. */
export interface Entry extends Partial<Forwarded> {
  /** Why it cannot. */
  readonly refusal?: string;
}

/** A cluster's nodes, for a process on their host. */
export interface Nodes {
  kill(node: string): Promise<void>;
  start(node: string): Promise<void>;
  makeSamples(): Promise<void>;
  /** Absent where faults act on this host's daemons. */
  faultSite?(needsEngine: boolean): Promise<FaultSite>;
  /** Only for the console, whose view of machines cannot be in this layer. */
  machines?(): Promise<MachineCluster>;
}

/** The cluster that a command acts on. */
export interface Target {
  readonly context: Context;
  /** As the user gave it. The layout has another name if the folder is a symbolic link. */
  readonly name: string;
  readonly layout: ClusterLayout;
}
