import { clusterOption } from '@wherry/clusters/home';
import type { Command, CommandOptions } from 'commander';

export interface ClusterFlag {
  readonly name: string;
}

/** A subcommand that takes --name. */
export function clusterCommand(
  parent: Command,
  usage: string,
  description: string,
  options: CommandOptions = {},
): Command {
  return parent.command(usage, options).description(description).addOption(clusterOption());
}
