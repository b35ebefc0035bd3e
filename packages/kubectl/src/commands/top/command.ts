import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export interface TopFlags extends ConnectionFlags {
  readonly selector?: string;
  readonly fieldSelector?: string;
  readonly sortBy?: string;
  readonly headers: boolean;
  readonly allNamespaces?: boolean;
  readonly containers?: boolean;
}

export const topCommand: CommandDefinition = (parent, context) => {
  const top = parent.command('top').description('Show the resource usage of nodes and pods (needs the metrics API)');
  const define = (usage: string, alias: string, description: string) =>
    withConnectionFlags(top.command(usage))
      .alias(alias)
      .description(description)
      .argument('[name]')
      .option('-l, --selector <labels>', 'label selector')
      .option('--sort-by <column>', 'cpu or memory')
      .option('--no-headers', 'do not print headers');
  define('node', 'nodes', 'CPU and memory of nodes').action(async (name: string | undefined, flags: TopFlags) =>
    (await import('./top.ts')).topNodes(context, name, flags),
  );
  define('pod', 'pods', 'CPU and memory of pods')
    .option('-A, --all-namespaces', 'across all namespaces')
    .option('--containers', 'show each container')
    .option('--field-selector <fields>', 'field selector')
    .action(async (name: string | undefined, flags: TopFlags) =>
      (await import('./top.ts')).topPods(context, name, flags),
    );
};
