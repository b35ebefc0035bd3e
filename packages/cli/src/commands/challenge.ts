import type { CommandDefinition } from '@wherry/clusters/home';
import { Option } from 'commander';
import type { StartFlags } from '../drills/lifecycle.ts';
import { withPrograms } from './node.ts';

/** `wherry lab challenge`: clusters with a hidden fault. */
export const challengeCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('challenge').description('find and repair a hidden fault in a cluster');
  const dispatch = () => import('../drills/dispatch.ts');
  const meansDrill = async (name: string | undefined) => (await dispatch()).meansDrill(context, name);
  const actionsFor = (isDrill: boolean) =>
    isDrill ? import('../drills/actions.ts') : import('../challenges/actions.ts');
  const actions = async (name: string | undefined) => actionsFor(await meansDrill(name));
  const lifecycle = async (name: string | undefined) =>
    (await meansDrill(name)) ? import('../drills/lifecycle.ts') : import('../challenges/lifecycle.ts');
  group.addHelpText('after', '\nWithout a name, a command means the challenge that was started last.');
  group
    .command('list')
    .description('list the challenges, easiest first')
    .option('--drills', 'list the drills instead, which run on machines of kubeadm and need Docker')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async (flags: { readonly output?: 'json'; readonly drills?: true }) =>
      (await actionsFor(flags.drills === true)).list(context, flags.output),
    );
  withPrograms(group.command('start'))
    .argument('<challenge>', 'the name of a challenge or drill, the YAML file of a drill, or "random" for any drill')
    .description("create a broken cluster in place of the last challenge's, and print the complaint")
    .option('--reuse', "keep the last challenge's cluster and all that is in it, if that challenge is solved")
    .option('--seed <number>', "chooses a drill's machine and variant, to repeat an earlier one")
    .addOption(new Option('--difficulty <level>', 'that of the drill "random"').choices(['easy', 'medium', 'hard']))
    .action(async (name: string, flags: StartFlags) => (await dispatch()).start(context, name, flags));
  group
    .command('show [challenge]')
    .description('print the complaint again')
    .action(async (name: string | undefined) => (await actions(name)).show(context, name));
  group
    .command('hint [challenge]')
    .description('print the next hint')
    .action(async (name: string | undefined) => (await actions(name)).hint(context, name));
  group
    .command('check [challenge]')
    .description('check the repair; exit code 0 if it is complete, 2 if a symptom remains')
    .option('--verbose', 'also print the step that failed, which may give the cause away')
    .option(
      '--wait <duration>',
      'in a drill, how long to repeat a test that fails, while the cluster recovers (default: 30s)',
    )
    .action(async (name: string | undefined, flags: { readonly verbose?: true; readonly wait?: string }) =>
      (await actions(name)).check(context, name, flags.verbose === true, flags.wait),
    );
  group
    .command('solution [challenge]')
    .description('explain the cause, and print commands that repair it')
    .option('--apply', 'also run them')
    .action(async (name: string | undefined, flags: { readonly apply?: true }) =>
      (await actions(name)).solution(context, name, flags.apply === true),
    );
  group
    .command('give-up [drill]')
    .description('explain a drill, and bring back its healthy cluster')
    .action(async (name: string | undefined) => (await import('../drills/lifecycle.ts')).giveUp(context, name));
  group
    .command('stop [challenge]')
    .description('end the challenge and remove its cluster')
    .action(async (name: string | undefined) => (await lifecycle(name)).stop(context, name));
};
