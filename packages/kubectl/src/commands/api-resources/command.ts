import { Option } from 'commander';
import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, collect, withConnectionFlags } from '../../command-line/flags.ts';

export interface ApiResourcesFlags extends ConnectionFlags {
  readonly apiGroup?: string;
  readonly namespaced?: string | boolean;
  readonly verbs?: readonly string[];
  readonly categories?: readonly string[];
  readonly sortBy?: string;
  readonly output?: string;
  readonly headers: boolean;
}
export const apiResourcesCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('api-resources'))
    .description('List the resource types that the server supports')
    .option('--api-group <group>', 'only resources of this API group')
    .option('--namespaced <boolean>', 'true for only namespaced resources, false for only cluster-scoped ones')
    .option('--verbs <verbs>', 'only resources that support these verbs, for example list,watch', collect)
    .option('--categories <names>', 'only resources in these categories', collect)
    .option('--sort-by <field>', 'name or kind')
    .option('-o, --output <format>', 'wide or name')
    .addOption(new Option('--cached', 'has no effect: there is no cache').hideHelp())
    .option('--no-headers', 'do not print headers')
    .action(async (flags: ApiResourcesFlags) => (await import('./api-resources.ts')).apiResources(context, flags));
};

export const apiVersionsCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('api-versions'))
    .description('List the API versions that the server supports')
    .action(async (flags: ConnectionFlags) => (await import('./api-resources.ts')).apiVersions(context, flags));
};
