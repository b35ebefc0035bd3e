import type { Cluster, ClusterKind } from '@wherry/lab';
import type { Command } from 'commander';
import type { Context } from '../context/context.ts';
import type { InnerCommand, LabContext } from '../lab-host/lab-context.ts';

/** The program that has the commands `lab` and `console`. */
export interface LabHost {
  readonly context: Context;
  /** Loads the lab's context on demand, so that `wherry` starts fast. */
  labContext(): Promise<LabContext>;
  /**
   * The cluster that a command's flags select.
   * @throws Exit if that is inside a container, after the command has run there
   */
  choose(
    command: Command,
    inner: InnerCommand,
  ): Promise<{ readonly kind: ClusterKind; readonly open: (context: Context) => Promise<Cluster> }>;
  /** Adds `lab challenge`, whose challenges and drills each build a cluster of one kind. */
  addChallenges(lab: Command): void;
}
