import type { ApiObject } from '@wherry/api';
import type { Command } from 'commander';
import type { Context } from '../../command-line/context.ts';
import { collect, collectArray } from '../../command-line/flags.ts';
import { type CreateFlags, type DefineSubcommands, withCreate } from './flags.ts';
import { createRbac } from './rbac-commands.ts';
import { createServices } from './service-commands.ts';

/** Defines the subcommands of `wherry create`. */
export const createKinds: DefineSubcommands = (create, context) => {
  const define = generatorsOf(create, context, () => import('./generators.ts'));
  define('namespace <name>', 'A namespace', (module) => module.namespace).alias('ns');
  define('serviceaccount <name>', 'A service account', (module) => module.serviceAccount).alias('sa');
  withDataSources(
    generatorsOf(create, context, () => import('./data.ts'))(
      'configmap <name>',
      'A config map from literals and files',
      (module) => module.configMap,
    ).alias('cm'),
  );
  define('deployment <name>', 'A deployment', (module) => module.deployment)
    .alias('deploy')
    .argument('[command...]', 'command of the container, after --')
    .requiredOption('--image <image>', 'image to run; may be repeated', collect)
    .option('-r, --replicas <count>', 'number of pods', '1')
    .option('--port <port>', 'port that the container listens on');
  define('cronjob <name>', 'A cron job', (module) => module.cronJob)
    .alias('cj')
    .argument('[command...]', 'command of the container, after --')
    .requiredOption('--image <image>', 'image to run')
    .requiredOption('--schedule <cron>', 'cron schedule, for example "*/5 * * * *"')
    .option('--restart <policy>', 'OnFailure or Never', 'OnFailure');
  define('quota <name>', 'A resource quota', (module) => module.quota)
    .alias('resourcequota')
    .option('--hard <limits>', 'hard limits, for example pods=10,requests.cpu=4', collect)
    .option('--scopes <scopes>', 'quota scopes', collect);
  define('poddisruptionbudget <name>', 'A pod disruption budget', (module) => module.disruptionBudget)
    .alias('pdb')
    .requiredOption('--selector <labels>', 'label selector of the pods')
    .option('--min-available <count>', 'number or percentage of pods that must stay available')
    .option('--max-unavailable <count>', 'number or percentage of pods that may be unavailable');
  define('priorityclass <name>', 'A priority class', (module) => module.priorityClass)
    .alias('pc')
    .option('--value <number>', 'priority value; higher is more important', '0')
    .option('--global-default', 'use it for pods without a priority class')
    .option('--description <text>', 'description of the class')
    .option('--preemption-policy <policy>', 'PreemptLowerPriority or Never', 'PreemptLowerPriority');
  createSecrets(create, context);
  createJob(create, context);
  createServices(create, context);
  createRbac(create, context);
};

/** Returns a function that defines a subcommand of `parent` whose object is generated from its flags alone. */
export function generatorsOf<Module>(parent: Command, context: Context, load: () => Promise<Module>) {
  return (usage: string, description: string, pick: (module: Module) => Generate): Command => {
    const command = withCreate(parent.command(usage)).description(description);
    return command.action(async (name: string, next: unknown) => {
      const flags = command.opts<CreateFlags>();
      const generate = pick(await load());
      const { createOne } = await import('./create.ts');
      await createOne(
        context,
        flags,
        generate(name, { ...flags, commandContext: context } as never, Array.isArray(next) ? next : []),
      );
    });
  };
}

type Generate = (name: string, flags: never, command: readonly string[]) => ApiObject;

const APPEND_HASH = ['--append-hash', 'append a hash of the content to the name'] as const;

function withDataSources(command: Command): Command {
  return command
    .option(...APPEND_HASH)
    .option('--from-literal <key=value>', 'a key and its value; may be repeated', collectArray)
    .option('--from-file <path>', 'a file or directory, keyed by file name, or key=path; may be repeated', collect)
    .option('--from-env-file <file>', 'a file of KEY=value lines; may be repeated', collect);
}

function createSecrets(create: Command, context: Context): void {
  const secret = create.command('secret').description('A secret: generic, tls or docker-registry');
  const define = generatorsOf(secret, context, () => import('./data.ts'));
  withDataSources(define('generic <name>', 'A secret from literals and files', (module) => module.secret)).option(
    '--type <type>',
    'type of the secret',
  );
  define('tls <name>', 'A TLS secret from a certificate and its key', (module) => module.tlsSecret)
    .option(...APPEND_HASH)
    .requiredOption('--cert <file>', 'certificate in PEM')
    .requiredOption('--key <file>', 'key in PEM');
  define('docker-registry <name>', 'A secret with credentials for an image registry', (module) => module.registrySecret)
    .option('--docker-server <url>', 'address of the registry', 'https://index.docker.io/v1/')
    .option(...APPEND_HASH)
    .option('--from-file <path>', 'a Docker config.json, in place of the other flags', collect)
    .option('--docker-username <name>', 'user name')
    .option('--docker-password <password>', 'password')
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
