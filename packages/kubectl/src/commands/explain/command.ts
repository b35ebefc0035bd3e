import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export interface ExplainFlags extends ConnectionFlags {
  readonly recursive?: boolean;
  readonly maxDepth: string;
  readonly apiVersion?: string;
}

export const explainCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('explain'))
    .description('Show the fields of a type: wherry explain deployment.spec.strategy')
    .argument('<type.path>', 'type, and the path of a field')
    .option('-R, --recursive', 'list all nested fields, with names and types only')
    .option('--max-depth <levels>', 'with --recursive: how many levels of fields to list; 0 lists all', '0')
    .option('--api-version <group/version>', 'API version to describe')
    .action(async (path: string, flags: ExplainFlags) => (await import('./explain.ts')).explain(context, path, flags));
};
