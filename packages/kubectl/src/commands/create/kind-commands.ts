import type { ApiObject } from '@wherry/api';
import type { Command } from 'commander';
import type { Context } from '../../command-line/context.ts';
import { collect, collectArray } from '../../command-line/flags.ts';
import { type CreateFlags, type DefineSubcommands, withCreate } from './command.ts';
import { createRbac } from './rbac-commands.ts';
import { createServices } from './service-commands.ts';

/** Defines the subcommands of `wherry create`. */
export const createKinds: DefineSubcommands = (create, context) => {
  const builders = () => import('./generators.ts');
  defineGenerator(create, context, 'namespace <name>', 'ns', 'A namespace', async () => (await builders()).namespace);
  defineGenerator(
    create,
    context,
    'serviceaccount <name>',
    'sa',
    'A service account',
    async () => (await builders()).serviceAccount,
  );
  defineGenerator(
    create,
    context,
    'configmap <name>',
    'cm',
    'A config map from literals and files',
    async () => (await builders()).configMap,
  )
    .option('--from-literal <key=value>', 'a key and its value; may be repeated', collectArray)
    .option('--from-file <path>', 'a file or directory, keyed by file name, or key=path; may be repeated', collect)
    .option('--from-env-file <file>', 'a file of KEY=value lines; may be repeated', collect);
  defineGenerator(
    create,
    context,
    'deployment <name>',
    'deploy',
    'A deployment',
    async () => (await builders()).deployment,
  )
    .argument('[command...]', 'command of the container, after --')
    .requiredOption('--image <image>', 'image to run; may be repeated', collect)
    .option('-r, --replicas <count>', 'number of pods', '1')
    .option('--port <port>', 'port that the container listens on');
  defineGenerator(create, context, 'cronjob <name>', 'cj', 'A cron job', async () => (await builders()).cronJob)
    .argument('[command...]', 'command of the container, after --')
    .requiredOption('--image <image>', 'image to run')
    .requiredOption('--schedule <cron>', 'cron schedule, for example "*/5 * * * *"')
    .option('--restart <policy>', 'OnFailure or Never', 'OnFailure');
  defineGenerator(
    create,
    context,
    'quota <name>',
    'resourcequota',
    'A resource quota',
    async () => (await builders()).quota,
  )
    .option('--hard <limits>', 'hard limits, for example pods=10,requests.cpu=4', collect)
    .option('--scopes <scopes>', 'quota scopes', collect);
  defineGenerator(
    create,
    context,
    'poddisruptionbudget <name>',
    'pdb',
    'A pod disruption budget',
    async () => (await builders()).disruptionBudget,
  )
    .requiredOption('--selector <labels>', 'label selector of the pods')
    .option('--min-available <count>', 'number or percentage of pods that must stay available')
    .option('--max-unavailable <count>', 'number or percentage of pods that may be unavailable');
  defineGenerator(
    create,
    context,
    'priorityclass <name>',
    'pc',
    'A priority class',
    async () => (await builders()).priorityClass,
  )
    .requiredOption('--value <number>', 'priority value; higher is more important')
    .option('--global-default', 'use it for pods without a priority class')
    .option('--description <text>', 'description of the class')
    .option('--preemption-policy <policy>', 'PreemptLowerPriority or Never', 'PreemptLowerPriority');
  createSecrets(create, context);
  createJob(create, context);
  createServices(create, context);
  createRbac(create, context);
};

/** Defines a subcommand whose object is generated from its flags alone. */
export function defineGenerator(
  create: Command,
  context: Context,
  usage: string,
  alias: string | undefined,
  description: string,
  load: () => Promise<(name: string, flags: never, command: readonly string[]) => ApiObject>,
): Command {
  const command = withCreate(create.command(usage)).description(description);
  if (alias !== undefined) command.alias(alias);
  return command.action(async (name: string, ...rest: readonly unknown[]) => {
    const commandArgs = Array.isArray(rest[0]) ? (rest[0] as readonly string[]) : [];
    const flags = command.opts<CreateFlags>();
    const build = await load();
    const { createOne } = await import('./create.ts');
    await createOne(context, flags, build(name, flags as never, commandArgs));
  });
}

function createSecrets(create: Command, context: Context): void {
  const secret = create.command('secret').description('A secret: generic, tls or docker-registry');
  const builders = () => import('./generators.ts');
  defineGenerator(
    secret,
    context,
    'generic <name>',
    undefined,
    'A secret from literals and files',
    async () => (await builders()).secret,
  )
    .option('--from-literal <key=value>', 'a key and its value; may be repeated', collectArray)
    .option('--from-file <path>', 'a file or directory, keyed by file name, or key=path; may be repeated', collect)
    .option('--from-env-file <file>', 'a file of KEY=value lines; may be repeated', collect)
    .option('--type <type>', 'type of the secret');
  defineGenerator(
    secret,
    context,
    'tls <name>',
    undefined,
    'A TLS secret from a certificate and its key',
    async () => (await builders()).tlsSecret,
  )
    .requiredOption('--cert <file>', 'certificate in PEM')
    .requiredOption('--key <file>', 'key in PEM');
  defineGenerator(
    secret,
    context,
    'docker-registry <name>',
    undefined,
    'A secret with credentials for an image registry',
    async () => (await builders()).registrySecret,
  )
    .option('--docker-server <url>', 'address of the registry', 'https://index.docker.io/v1/')
    .requiredOption('--docker-username <name>', 'user name')
    .requiredOption('--docker-password <password>', 'password')
    .option('--docker-email <address>', 'email address');
}

function createJob(create: Command, context: Context): void {
  withCreate(create.command('job <name>'))
    .description('A job, from an image or from a cron job')
    .argument('[command...]', 'command of the container, after --')
    .option('--image <image>', 'image to run')
    .option('--from <cronjob/name>', 'cron job to create the job from')
    .action(async (name: string, command: readonly string[], flags: CreateFlags) =>
      (await import('./job.ts')).createJob(context, name, command, flags),
    );
}
