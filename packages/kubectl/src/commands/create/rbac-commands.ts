import type { Command } from 'commander';
import { collect, collectArray, withSubjects } from '../../command-line/flags.ts';
import { type CreateFlags, type DefineSubcommands, withCreate } from './flags.ts';
import { generatorsOf } from './kind-commands.ts';

/** Defines the subcommands for roles, role bindings and tokens. */
export const createRbac: DefineSubcommands = (create, context) => {
  const load = () => import('./rbac.ts');
  for (const kind of ['Role', 'ClusterRole'] as const) {
    const command = withCreate(create.command(`${kind.toLowerCase()} <name>`))
      .description(kind === 'Role' ? 'A role in one namespace' : 'A cluster role')
      .option('--verb <verbs>', 'allowed verbs', collect)
      .option('--resource <types>', 'resources, for example pods,deployments.apps,pods/log', collect)
      .option('--resource-name <name>', 'restrict the rule to objects of this name; may be repeated', collectArray);
    if (kind === 'ClusterRole') {
      command
        .option('--non-resource-url <paths>', 'non-resource URLs of the rule', collect)
        .option('--aggregation-rule <labels>', 'aggregate the cluster roles with these labels');
    }
    command.action(async (name: string, flags: CreateFlags) => (await load()).createRole(context, kind, name, flags));
  }
  const define = generatorsOf(create, context, load);
  const BINDING = 'A binding of a role to users, groups or service accounts';
  withBinding(define('rolebinding <name>', BINDING, (module) => module.roleBinding)).option(
    '--role <name>',
    'role to bind',
  );
  withBinding(define('clusterrolebinding <name>', BINDING, (module) => module.clusterRoleBinding));
  withCreate(create.command('token <serviceaccount>'))
    .description('Request a service account token')
    .option('--duration <duration>', 'lifetime of the token, for example 10m')
    .option('--audience <name>', 'an audience of the token; may be repeated', collectArray)
    .option('--bound-object-kind <kind>', 'the token ends with this Pod, Secret or Node')
    .option('--bound-object-name <name>', 'name of that object')
    .option('--bound-object-uid <uid>', 'uid of that object')
    .action(async (name: string, flags: CreateFlags) => (await load()).createToken(context, name, flags));
};

function withBinding(command: Command): Command {
  return withSubjects(command.option('--clusterrole <name>', 'cluster role to bind'));
}
