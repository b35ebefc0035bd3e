import { collect, collectArray } from '@wherry/kubectl';
import { type Command, Option } from 'commander';
import { hostsOptions, withClusterFlags } from '../flags/cluster-flags.ts';
import { failureModeOptions, officialOptions, parsePort } from '../flags/options.ts';
import type { ExploreFlags } from '../lab/explore.ts';
import type { TidyFlags } from '../lab/guest/tidy-up.ts';
import type { WatchFlags } from '../lab/watch-lab.ts';
import type { RunFlags } from '../lab-host/run-flags.ts';
import type { LabHost } from './host.ts';

/** The flags that name a running cluster. */
const RUNNING = ['cluster', 'kubeconfig', 'hosts', 'vagrant'];

/** `wherry lab`: runs failure experiments and shows their results. */
export function labCommands(parent: Command, host: LabHost): void {
  const { context } = host;
  const group = parent
    .command('lab')
    .description('run failure experiments on a cluster, and see what happened and why');
  const actions = () => import('../lab/lab-actions.ts');
  group
    .command('list')
    .description('list the experiments; at a terminal by topic')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (flags: { readonly output?: 'json' }) => (await actions()).list(context, flags.output));
  const [official, officialDir] = officialOptions();
  const [failures, mitigation] = failureModeOptions("the experiment's");
  const [hosts, vagrant] = hostsOptions(['cluster', 'kubeconfig']);
  const bugOption = () =>
    new Option('--bug <names>', 'switch on some of "wherry lab bugs", as in a,b').argParser(collect);
  group
    .command('bugs')
    .description('list the bugs that --bug switches on, and the experiments that show them')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (flags: { readonly output?: 'json' }) => (await actions()).listBugs(context, flags.output));
  group
    .command('mitigations')
    .description('list the mitigations that --mitigation switches on, and the experiments that show them')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (flags: { readonly output?: 'json' }) => (await actions()).listMitigations(context, flags.output));
  group
    .command('show <experiment>')
    .description('describe an experiment and its steps')
    .addOption(new Option('-o, --output <format>', 'print its file instead, to start your own from').choices(['yaml']))
    .action(async (name: string, flags: { readonly output?: 'yaml' }) =>
      (await actions()).show(context, name, flags.output),
    );
  group
    .command('run <experiment>')
    .description('run an experiment, by name or from a YAML file; with several values or seeds, as a study')
    .addOption(
      new Option(
        '--simulate',
        'run the cluster in this process on virtual time: in seconds, without root or Docker',
      ).conflicts([...RUNNING, 'compose', 'kubeadm', 'official', 'keep']),
    )
    .option('--seed <number>', 'seed of the random waits, and with --simulate of everything, to repeat an earlier run')
    .addOption(
      new Option('--profile <name>', "timing profile of the cluster: upstream's defaults, or shortened ones")
        .choices(['upstream', 'fast'])
        .default('upstream'),
    )
    .option('--verbose', 'list every step and check in place of the story, as is done anyway without a terminal')
    .addOption(
      new Option(
        '-o, --output <format>',
        'print the result, or a row for each run of a study, and the rest to stderr',
      ).choices(['json', 'csv']),
    )
    .optionsGroup('Studies:')
    .option(
      '--set <name=value>',
      'give a parameter a value, several as in name=a,b,c, or for --find a range as in name=1s..2m; can be repeated',
      collectArray,
    )
    .option(
      '--seeds <count>',
      'run each combination of values with this many seeds, from 1 or from --seed (default: 1, and 5 with --find)',
    )
    .option(
      '--find <what>',
      'search the range for the value at which a fact begins, or the failure of a named step or expectation',
    )
    .option('--parallel <count>', 'play this many simulated runs of a study at once (default: one for each core)')
    .optionsGroup('How the cluster fails:')
    .addOption(failures.conflicts(RUNNING))
    .addOption(mitigation.conflicts(RUNNING))
    .addOption(bugOption().conflicts(RUNNING))
    .optionsGroup('The official programs:')
    .addOption(official.conflicts(RUNNING))
    .addOption(officialDir)
    .optionsGroup('The cluster:')
    .addOption(
      new Option('--compose [project]', 'make a cluster with docker-compose, or use this running project').conflicts([
        ...RUNNING,
        'official',
      ]),
    )
    .addOption(new Option('--kubeadm', 'make machines that kubeadm installs').conflicts([...RUNNING, 'compose']))
    .option('--cluster <name>', 'use this running cluster instead of creating one')
    .addOption(hosts)
    .addOption(vagrant)
    .addOption(
      new Option(
        '--kubeconfig <file>',
        'use any Kubernetes cluster; only for experiments that need nothing but the API',
      ).conflicts('cluster'),
    )
    .option(
      '-y, --yes',
      'do not ask before the run reaches beyond its own objects on such a cluster, or installs missing programs',
    )
    .option('--keep', 'leave the cluster running afterwards')
    .addOption(new Option('--own-cluster').hideHelp())
    .addHelpText('before', examples)
    .addHelpText('after', outcome)
    .action(async (name: string, flags: RunFlags) => {
      const { isStudy } = await import('../lab/study/check-study.ts');
      if (isStudy(flags)) {
        return (await import('../lab/study/run-study.ts')).runStudy(await host.labContext(), name, flags);
      }
      await (await import('../lab/run-lab.ts')).runLab(await host.labContext(), name, flags);
    });
  group
    .command('tidy')
    .description('take back what interrupted runs have changed, and remove the clusters that they made')
    .option('--cluster <name>', 'only for this cluster')
    .addOption(new Option('--of <pid>').hideHelp())
    .action(async (flags: TidyFlags) =>
      (await import('../lab/guest/tidy-up.ts')).runTidy(await host.labContext(), flags),
    );
  group
    .command('explore')
    .description('play random faults on simulated clusters until an invariant breaks, and save them as an experiment')
    .addOption(bugOption())
    .option('--seed <number>', 'seed of all trials, to repeat an earlier search')
    .option('--trials <count>', 'play this many trials, which are the same on every machine')
    .option('--for <duration>', 'start no trial after this time (default: 1m, unless --trials is given)')
    .option('--parallel <count>', 'play this many trials at once (default: one for each core, at most 8)')
    .option('-f, --filename <file>', 'add the faults to your own experiment or manifests')
    .addOption(
      new Option('-o, --output <format>', 'print the result as JSON, and the progress to stderr').choices(['json']),
    )
    .addHelpText('after', '\nExit code: 2 if it found a violation, 0 if not, 1 if it could not run.')
    .action(async (flags: ExploreFlags) =>
      (await import('../lab/explore.ts')).exploreLab(await host.labContext(), flags),
    );
  group
    .command('play-trials', { hidden: true })
    .description('play the trials that "lab explore" or a study sends')
    .action(async () => (await import('../lab/trial-pool.ts')).playTrials(await host.labContext()));
  host.addChallenges(group);
  withClusterFlags(group.command('watch'))
    .description('stream the decisions and actions of all daemons of a cluster')
    .option('--all', 'show every log record')
    .option('--browser', 'serve a live timeline page instead, and print its URL')
    .option('--port <port>', "the page's port (default: a free one)", parsePort)
    .action(async (flags: WatchFlags, command) => {
      const { open } = await host.choose(command, flags.browser ? { pagePort: flags.port ?? 0 } : {});
      const cluster = await open(context);
      await (await import('../lab/watch-lab.ts')).watchLab(context, cluster, flags);
    });
  group
    .command('runs')
    .description('list the saved runs and studies')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (flags: { readonly output?: 'json' }) =>
      (await import('../lab/study/list-runs.ts')).listRuns(context, flags.output),
    );
  group
    .command('remove [runs...]')
    .description('remove saved runs, and studies with their runs; beyond 200 or 1 GiB, the oldest go by themselves')
    .option('--all', 'remove all but those that are being written')
    .action(async (names: string[], flags: { readonly all?: true }) =>
      (await import('../lab/study/remove-runs.ts')).removeRuns(context, names, flags.all === true),
    );
  group
    .command('report [run]')
    .description('print the path of the report of a run or a study (default: the latest)')
    .option('--open', 'open it in a browser')
    .action(async (run: string | undefined, flags: { readonly open?: true }) =>
      (await actions()).report(context, run, flags.open === true),
    );
  group
    .command('compare <run> <run>')
    .description('lay two runs or two studies over each other, and save that as a page')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (first: string, second: string, flags: { readonly output?: 'json' }) =>
      (await import('../lab/study/compare.ts')).compare(context, [first, second], flags.output),
    );
  group
    .command('results')
    .description('print the latest result of each experiment and the upstream behaviour, as Markdown')
    .action(async () => (await actions()).results(context));
  group
    .command('schema')
    .description('print the JSON Schema of experiment files, for editors')
    .action(async () => (await actions()).schema(context));
}

const examples = `Examples:
  wherry lab run node-dies --simulate    on virtual time, in seconds
  wherry lab run node-dies               on a new cluster of real processes
  wherry lab run node-dies --compose     on docker-compose; --kubeadm makes machines
  wherry lab run mine.yaml --simulate    your own experiment
  wherry lab run api-outage --simulate --set outage=2s,20s,5m --seeds 3
                                         a study of nine runs
  wherry lab list                        the names of the experiments
`;

const outcome = `
Exit code: 0 if all checks passed, 2 if one failed, 1 if it could not run.
A study exits with 2 if one of its runs failed or crashed; with --find, a failed
run does not count. A run that only misses times on an overloaded host is
inconclusive; load does not change the exit code.
The report is a self-contained HTML file; "wherry lab report" prints its path.`;
