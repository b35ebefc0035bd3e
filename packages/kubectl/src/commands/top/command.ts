import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export interface TopFlags extends ConnectionFlags {
  readonly selector?: string;
  readonly fieldSelector?: string;
  readonly sortBy?: string;
  readonly headers: boolean;
  readonly allNamespaces?: boolean;
  readonly containers?: boolean;
  readonly sum?: boolean;
  readonly showCapacity?: boolean;
}

export const topCommand: CommandDefinition = (parent, context) => {
  const top = parent.command('top').description('Show the resource usage of nodes and pods (needs the metrics API)');
  const define = (usage: string, aliases: readonly string[], description: string) =>
    withConnectionFlags(top.command(usage))
      .aliases(aliases)
      .description(description)
      .argument('[name]')
      .option('-l, --selector <labels>', 'label selector')
      .option('--sort-by <column>', 'cpu or memory')
      .option('--no-headers', 'do not print headers');
  define('node', ['nodes', 'no'], 'CPU and memory of nodes')
    .option('--show-capacity', 'shares of the capacity, not of what is allocatable')
    .action(async (name: string | undefined, flags: TopFlags) =>
      (await import('./top.ts')).topNodes(context, name, flags),
    );
  define('pod', ['pods', 'po'], 'CPU and memory of pods')
    .option('--sum', 'add a line with the total')
    .option('-A, --all-namespaces', 'across all namespaces')
    .option('--containers', 'show each container')
    .option('--field-selector <fields>', 'field selector')
    .action(async (name: string | undefined, flags: TopFlags) =>
      (await import('./top.ts')).topPods(context, name, flags),
    );
};
