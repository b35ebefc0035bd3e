import type { Clock } from '@wherry/daemon';
import type { Command } from 'commander';
import type { Terminal } from '../terminal/terminal.ts';
import type { Machine } from './machine.ts';

/** What a command needs from the process that it runs in. */
export interface Context {
  /** $WHERRY_HOME: holds one folder per local cluster, with that cluster's kubeconfig. */
  readonly home: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The value of --kuberc, which is taken from the command line before that is parsed. */
  readonly kubercFlag?: string;
  readonly terminal: Terminal;
  readonly clock: Clock;
  /** Aborted by SIGINT and SIGTERM. */
  readonly signal: AbortSignal;
  /**
   * Called before a local cluster's kubeconfig is used.
   * @throws Failure if this release cannot read the folder's format
   */
  readonly checkClusterFormat: (folder: string) => void;
  /**
   * Called before the server that this kubeconfig names is used.
   * @throws Failure if the file is in a copy of a cluster's folder, and so names the original's server
   */
  readonly checkKubeconfig?: (path: string) => void;
  readonly machine: Machine;
}

/** Where a command puts its exit code when it fails without an error. */
export const outcomeOf = ({ machine }: Context): Machine['outcome'] => machine.outcome;

/** Adds one command to its parent. The action imports the implementation, so that other commands do not load it. */
export type CommandDefinition = (parent: Command, context: Context) => void;
