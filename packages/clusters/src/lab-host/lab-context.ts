// This module declares what the lab and the console need from the program that contains them.
//
// Problem: they make, find and remove clusters of every kind, and each kind needs much of this computer.
// Idea: `wherry` gives them those few operations. Whatever a cluster can do while it runs is in `Cluster`.
// Invariant: nothing in this package imports a kind of cluster.
import type { Container } from '@wherry/api';
import type { nodeMachine } from '@wherry/kubectl';
import type { Cluster, ClusterKind, Experiment, missingFlags, RunOptions, RunResult } from '@wherry/lab';
import type { ExtraFlags } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import type { ClusterLayout } from '../state/layout.ts';
import type { RunFlags } from './run-flags.ts';

export interface LabContext extends Context {
  readonly clusters: Clusters;
  readonly programs: Programs;
}

export interface Clusters {
  kindOf(context: Context, flags: RunFlags): ClusterKind;
  /** Starts a cluster of the experiment's shape in an empty folder. */
  make(context: Context, layout: ClusterLayout, experiment: Experiment, flags: RunFlags): Promise<void>;
  /** Removes a cluster, even if its record is damaged. */
  remove(context: Context, layout: ClusterLayout): Promise<void>;
  /**
   * The running cluster that the flags name.
   * @param folder for the files of a run on a cluster that has no folder
   */
  open(context: Context, flags: Omit<RunFlags, 'profile'>, folder: string): Promise<Cluster>;
  /** The running cluster on which a run is a guest; undefined if it has one of its own. */
  hostOf(context: Context, flags: RunFlags): Promise<Host | undefined>;
  /** @returns undefined if only its API is reached, or if it was deleted */
  openVisited(
    context: Context,
    visit: { readonly folder: string; readonly flag?: string | undefined },
  ): Promise<Cluster | undefined>;
  /** @throws Exit if the cluster is inside a container, after the command has run in there */
  enter(context: Context, layout: ClusterLayout, command: InnerCommand): Promise<void>;
  /** @throws Exit if the cluster is inside a container, where its runs have their records, after `lab tidy` has run in there */
  tidyInside(context: Context, layout: ClusterLayout): Promise<void>;

  /** The flags that `wherry up` has recorded for its daemons. */
  extraFlagsOf(layout: ClusterLayout): ExtraFlags;
  recordExtraFlags(layout: ClusterLayout, flags: ExtraFlags): Promise<void>;

  /** @throws Failure if the programs that the flags choose cannot play the experiment */
  requirePrograms(context: Context, experiment: Experiment, flags: RunFlags): void;
  /** @throws Failure if this computer lacks what the faults on the started cluster need */
  requireComputer(context: Context, experiment: Experiment, flags: RunFlags): void;
  /** The components that `--official` names. */
  officialOf(flags: Pick<RunFlags, 'official' | 'kubeadm'>): readonly string[];
  /** Why `--official` with this value cannot play the experiment, even for root on Linux. */
  officialObstacle(experiment: Experiment, official: string): string | undefined;
  /** Fetches those that are missing. Undefined if the flags name none. */
  officialVersions(context: Context, flags: RunFlags): Promise<Readonly<Record<string, string>> | undefined>;
}

/** A running cluster that a run did not make. */
export interface Host {
  /** The name can be the subject of a sentence, such as `cluster "play"`. */
  readonly name: string;
  readonly kubeconfig: string;
  /** The flag that has chosen it. */
  readonly flag: string;
  /**
   * Set if the cluster's own folder holds the record of a run. The cluster's size is recorded there too, unless it is
   * inside a container.
   */
  readonly own?: { readonly layout: ClusterLayout; readonly size: Parameters<typeof missingFlags>[0] | undefined };
}

/** How a command runs in a container. By default it has the words that the user typed. */
export interface InnerCommand {
  readonly words?: readonly string[];
  /** A file of this computer, which is copied in first. */
  readonly reads?: string;
  /** What is copied out afterwards. */
  readonly changes?: 'runs';
  /** The port on which the command serves a page; 0 for any free port. */
  readonly pagePort?: number;
  /** Receives its standard output, in place of the terminal. */
  readonly onOutput?: (bytes: Buffer) => Promise<void>;
}

export interface Programs {
  /** The file that Node.js runs as the `wherry` command. */
  readonly commandLineFile: string;
  /** The script of the console's page. Its style sheet is beside it. */
  consolePage(): Promise<string>;
  /** The simulation is a separate bundle, so its classes are not identical to those of this bundle. */
  simulation(): Promise<Simulation>;
}

interface Simulation {
  simulate(experiment: Experiment, options: SimulateOptions): Promise<RunResult>;
  readonly nodeFiles: typeof nodeMachine;
  flagProblem(cluster: Experiment['cluster']): string | undefined;
  readonly whatALoadLacks: (container: Container) => string | undefined;
}

interface SimulateOptions
  extends Pick<RunOptions, 'seed' | 'profile' | 'command' | 'node' | 'signal' | 'onStep' | 'onWait'> {
  readonly files: typeof nodeMachine;
  readonly bugs: readonly string[];
  readonly nextTurn: (fn: () => void) => unknown;
}
