import type { Random } from '@wherry/daemon';
import type { Context as KubectlContext } from '@wherry/kubectl';
import type { Command } from 'commander';

/** What every command is given by the process it runs in. */
export interface Context extends KubectlContext {
  /** The checkout or the release that runs (bundles/release.ts). It may be read-only. */
  readonly root: string;
  readonly random: Random;
  /** The process's user id; undefined on Windows. */
  readonly userId: number | undefined;
  readonly platform: NodeJS.Platform;
  readonly pid: number;
  /** The Node program that daemons run under. */
  readonly node: string;
}

/** One command: adds itself to its parent. What is heavy is imported in its action, so that no other command waits for it. */
export type CommandDefinition = (parent: Command, context: Context) => void;
