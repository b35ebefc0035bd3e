import type { ApiObject, Resource } from '@wherry/api';
import type { Transport } from '@wherry/client';
import type { Command } from 'commander';
import type { Context } from '../../command-line/context.ts';
import { type ConnectionFlags, collectArray, withConnectionFlags } from '../../command-line/flags.ts';
import type { Session } from '../../session/session.ts';

export interface WhyFlags extends ConnectionFlags {
  readonly scheduler?: readonly string[];
  readonly all?: boolean;
  readonly output?: string;
}

/** What `why` reads besides the API: the daemons' logs, and the schedulers' attempts. */
export interface WhySources {
  /** The URLs of the cluster's schedulers. Undefined if they are of a kind that records no attempts. */
  readonly schedulers: readonly string[] | undefined;
  connect(scheduler: string, session: Session): Promise<Transport>;
  /** @returns the changes and what the logs lack for `-o json`, and the lines for a reader */
  history(
    resource: Resource,
    object: ApiObject,
    all: boolean,
    isCompact?: boolean,
  ): Promise<{
    readonly changes: readonly object[];
    readonly gaps: readonly object[];
    readonly lines: readonly string[];
  }>;
}

export type OpenWhySources = (flags: WhyFlags) => Promise<WhySources>;

/** Runs the command where the cluster's logs are. `here` runs it in this process. */
type Locate = (flags: WhyFlags, command: Command, here: () => Promise<void>) => Promise<void>;

export function whyCommand(parent: Command, context: Context, open: OpenWhySources, locate?: Locate): Command {
  return withConnectionFlags(parent.command('why'))
    .description(
      'Show what is wrong with an object, and who changed it and why; for a pod, also the scheduling decision',
    )
    .argument('<object...>', 'kind/name, kind name, or the name of a pod')
    .option('--all', 'show all nodes, scheduling attempts and changes')
    .option('-o, --output <format>', 'output format: json')
    .option('--scheduler <url>', "scheduler to ask (default: this machine's); may be repeated", collectArray)
    .action((words: readonly string[], flags: WhyFlags, command: Command) => {
      const here = async () => (await import('./why.ts')).why(context, words, flags, open);
      return locate?.(flags, command, here) ?? here();
    });
}
