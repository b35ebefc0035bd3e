import type { CommandDefinition } from '@wherry/clusters/home';

/** `wherry engine`: this computer's Docker engine, which all clusters share. */
export const engineCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('engine').description('start and stop the Docker engine of this computer');
  group
    .command('start')
    .description('find a Docker engine, or install and start one')
    .option('-y, --yes', 'install missing packages without asking')
    .action(async ({ yes }: { readonly yes?: true }) =>
      (await import('../operations/engine.ts')).provideEngine(context, yes),
    );
  group
    .command('stop')
    .description('stop the engine that wherry started; containers keep running')
    .action(async () => (await import('../operations/engine.ts')).stopOwnEngine(context));
  group
    .command('runtime')
    .description('print the dockerd flags for a runtime that drops the capabilities this computer lacks, if any')
    .action(async () => (await import('../operations/engine.ts')).printRuntimeFlags(context));
};
