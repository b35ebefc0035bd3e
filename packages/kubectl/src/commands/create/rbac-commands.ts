import { collect } from '../../command-line/flags.ts';
import { type CreateFlags, type DefineSubcommands, withCreate } from './command.ts';
import { defineGenerator } from './kind-commands.ts';

/** Defines the subcommands for roles, role bindings and tokens. */
export const createRbac: DefineSubcommands = (create, context) => {
  const load = () => import('./rbac.ts');
  for (const [usage, kind] of [
    ['role <name>', 'Role'],
    ['clusterrole <name>', 'ClusterRole'],
  ] as const) {
    const command = withCreate(create.command(usage))
      .description(kind === 'Role' ? 'A role in one namespace' : 'A cluster role')
      .option('--verb <verbs>', 'allowed verbs', collect)
      .option('--resource <types>', 'resources, for example pods,deployments.apps,pods/log', collect)
      .option('--resource-name <names>', 'restrict the rule to these object names', collect);
    if (kind === 'ClusterRole') {
      command
        .option('--non-resource-url <paths>', 'non-resource URLs of the rule', collect)
        .option('--aggregation-rule <labels>', 'aggregate the cluster roles with these labels');
    }
    command.action(async (name: string, flags: CreateFlags) => (await load()).createRole(context, kind, name, flags));
  }
  for (const [usage, kind] of [
    ['rolebinding <name>', 'RoleBinding'],
    ['clusterrolebinding <name>', 'ClusterRoleBinding'],
  ] as const) {
    const command = defineGenerator(
      create,
      context,
      usage,
      undefined,
      'A binding of a role to users, groups or service accounts',
      async () => (kind === 'RoleBinding' ? (await load()).roleBinding : (await load()).clusterRoleBinding),
    )
      .option('--clusterrole <name>', 'cluster role to bind')
      .option('--user <names>', 'users', collect)
      .option('--group <names>', 'groups', collect)
      .option('--serviceaccount <namespace:name>', 'service accounts', collect);
    if (kind === 'RoleBinding') command.option('--role <name>', 'role to bind');
  }
  withCreate(create.command('token <serviceaccount>'))
    .description('Request a service account token')
    .option('--duration <duration>', 'lifetime of the token, for example 10m')
    .option('--audience <names>', 'audiences of the token', collect)
    .action(async (name: string, flags: CreateFlags) => (await load()).createToken(context, name, flags));
};
