import { ApiClient, readBody } from '@wherry/client';
import type { Definition } from './definition.ts';

export const versionCommand: Definition = (parent, { terminal, connect }) => {
  parent
    .command('version')
    .description('Show the version of Kubernetes that the server has')
    .option('--client', 'do not ask the server')
    .action(async ({ client: isClientOnly }: { readonly client?: true }) => {
      terminal.out('Client Version: wherry, in a simulation');
      if (isClientOnly) {
        return;
      }
      const response = await new ApiClient(connect()).raw({ method: 'GET', path: '/version' });
      terminal.out(`Server Version: ${JSON.parse(String(await readBody(response))).gitVersion}`);
    });
};
