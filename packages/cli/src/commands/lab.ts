import { Option } from 'commander';
import type { CommandDefinition } from '../context.ts';
import type { WatchFlags } from '../lab/watch-lab.ts';
import { clusterCommand, parsePort } from './options.ts';

export interface RunFlags {
  readonly profile: 'upstream' | 'fast';
  readonly seed?: string;
  readonly cluster?: string;
  readonly kubeconfig?: string;
  readonly keep?: true;
  /** Inside a container: the cluster of --cluster was made for this run. */
  readonly ownCluster?: true;
}

/** `wherry lab …`: experiments on a real control plane, and what came of them. */
export const labCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('lab').description('break a control plane by the book, and see what happened and why');
  const actions = () => import('../lab/lab-actions.ts');
  group
    .command('list')
    .description('list the experiments')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (flags: { readonly output?: 'json' }) => (await actions()).list(context, flags.output));
  group
    .command('show <experiment>')
    .description('tell what an experiment does and teaches')
    .action(async (name: string) => (await actions()).show(context, name));
  group
    .command('run <experiment>')
    .description('carry out an experiment, by its name or from a file of your own')
    .addOption(
      new Option('--profile <name>', "timings of the cluster: upstream's own, or shortened ones")
        .choices(['upstream', 'fast'])
        .default('upstream'),
    )
    .option('--seed <number>', 'repeat what an earlier run chose at random')
    .option('--cluster <name>', 'use this cluster instead of one of its own')
    .addOption(
      new Option('--kubeconfig <file>', 'use any other Kubernetes, for what can be done through its API').conflicts(
        'cluster',
      ),
    )
    .option('--keep', 'leave the cluster running afterwards')
    .addOption(new Option('--own-cluster').hideHelp())
    .addHelpText('after', outcome)
    .action(async (name: string, flags: RunFlags) => (await import('../lab/run-lab.ts')).runLab(context, name, flags));
  clusterCommand(group, 'watch', 'show what all daemons of a cluster decide and do, as it happens')
    .option('--all', 'everything that they log')
    .option('--browser', 'draw it on a page instead, and print its address')
    .option('--port <port>', "the page's port (default: a free one)", parsePort)
    .action(async (flags: WatchFlags) => (await import('../lab/watch-lab.ts')).watchLab(context, flags));
  group
    .command('report [run]')
    .description('tell where the report of a run is; of the latest one without a name')
    .option('--open', 'show it in a browser')
    .action(async (run: string | undefined, flags: { readonly open?: true }) =>
      (await actions()).report(context, run, flags.open === true),
    );
  group
    .command('compare <run> <run>')
    .description('set the figures of two runs side by side')
    .action(async (one: string, other: string) => (await actions()).compare(context, one, other));
  group
    .command('results')
    .description('set the latest run of each experiment beside what upstream documents (Markdown)')
    .action(async () => (await actions()).results(context));
  group
    .command('schema')
    .description("print the JSON Schema of experiments' files, for editors")
    .action(async () => (await actions()).schema(context));
};

const outcome = `
Exit code: 0 when all went as expected, 2 when it did not, 1 when the experiment could not be carried out.
The report is one HTML file, which opens anywhere: "wherry lab report" tells where.`;
