import type { Random } from '@wherry/daemon';
import type { Context as KubectlContext } from '@wherry/kubectl';
import type { Command } from 'commander';

/** The process environment and I/O that every command receives. */
export interface Context extends KubectlContext {
  readonly checkKubeconfig: NonNullable<KubectlContext['checkKubeconfig']>;
  /** The checkout or the release that runs (bundles/release.ts). It may be read-only. */
  readonly root: string;
  /** The command line's arguments, as typed. */
  readonly words: readonly string[];
  readonly random: Random;
  /** The process's user id; undefined on Windows. */
  readonly userId: number | undefined;
  readonly platform: NodeJS.Platform;
  readonly pid: number;
  /** The Node program that daemons run under. */
  readonly node: string;
  /** From now on these signals go to `handler`, and no longer abort `signal` or end the process. */
  readonly takeSignals: (names: readonly NodeJS.Signals[], handler: (name: NodeJS.Signals) => void) => void;
}

/** Registers a command on its parent. Its action imports the implementation lazily, to keep start-up fast. */
export type CommandDefinition = (parent: Command, context: Context) => void;

/** Returns a context whose signal never aborts, for work that must not stop halfway even after Ctrl-C. */
export function uninterrupted<T extends Context>(context: T): T {
  return { ...context, signal: new AbortController().signal };
}
