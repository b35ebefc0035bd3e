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
    .description('List the types that the server knows')
    .option('--api-group <group>', 'only of this group')
    .option('--namespaced <boolean>', 'only those that live in namespaces, or with false those that do not')
    .option('--verbs <verbs>', 'only those that can be used so, for example list,watch', collect)
    .option('--categories <names>', 'only of these categories', collect)
    .option('--sort-by <field>', 'name or kind')
    .option('-o, --output <format>', 'wide or name')
    .option('--no-headers', 'leave the headings out')
    .action(async (flags: ApiResourcesFlags) => (await import('./api-resources.ts')).apiResources(context, flags));
};

export const apiVersionsCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('api-versions'))
    .description('List the versions of the API that the server speaks')
    .action(async (flags: ConnectionFlags) => (await import('./api-resources.ts')).apiVersions(context, flags));
};
