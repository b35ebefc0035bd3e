// The life cycle of a cluster that has a folder in $WHERRY_HOME, and its images. All that a running cluster can do is in `Cluster`.

import type { ClusterLayout, Context } from '@wherry/clusters/home';
import type { StoreAccess, StoreFlags } from '@wherry/kubectl';
import type { Cluster, ClusterKind } from '@wherry/lab';
import type { Command } from 'commander';
import type { Forwarded } from '../container/forward.ts';
import type { MachineFlags } from '../machines/settings.ts';
import type { ImportOptions } from '../operations/image.ts';
import type { RotatedCluster } from '../pki/rotate.ts';

/** A cluster as the user's host sees it. */
export interface Provider {
  /** The kind selects the cluster's row in the lab's table of what each kind can do. */
  readonly kind: ClusterKind;
  /** Why no host can join a cluster of this kind. */
  readonly joinObstacle?: string;
  up(flags: MachineFlags): Promise<void>;
  down(remove: boolean): Promise<void>;
  doctor(output: 'json' | undefined): Promise<void>;
  shell(node: string, words: readonly string[]): Promise<void>;
  loadImage(source: string): Promise<void>;
  importFolder(folder: string, reference: string, options: ImportOptions): Promise<void>;
  makeSamples(): Promise<void>;
  copyLogs(folder: string): Promise<void>;
  /**
   * A command calls this if it needs the daemons and files that `wherry up` manages.
   * @param instead what to do on a machine, where kubeadm manages them
   * @throws Failure with that advice
   */
  requireOwnDaemons(command: Command, instead: string): Promise<void>;
  /**
   * A command calls this if it must run on the host of the nodes.
   * @throws Exit if that is a container, after the user's command has run in it
   */
  enter(entry?: Entry): Promise<void>;
  /** What `wherry store` acts on, if its members are no processes of this host. */
  storeAccess?(flags: StoreFlags): Promise<StoreAccess>;
  /** What `wherry pki rotate-ca` acts on, if the daemons are no processes of this host. */
  rotatedCluster?(): Promise<RotatedCluster>;
  /** Only a process on the host of the nodes may call this: see `enter`. */
  cluster(): Promise<Cluster>;
}

/** How a command runs in a container. By default it has the words that the user typed. */
export interface Entry extends Partial<Forwarded> {
  /** The reason why the command cannot run in a container. */
  readonly refusal?: string;
  /** The command can begin even while the engine that has the cluster does not answer. */
  readonly needsOnlyFolder?: boolean;
  /** This is set for `wherry status`, which also describes the container, and runs outside it if it is stopped. */
  readonly status?: { readonly output?: 'json' };
}

/** The cluster that a command acts on. */
export interface Target {
  readonly context: Context;
  /** The name as the user gave it. The layout has another name if the folder is a symbolic link. */
  readonly name: string;
  readonly layout: ClusterLayout;
}
