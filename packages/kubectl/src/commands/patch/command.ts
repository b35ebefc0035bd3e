import type { CommandDefinition } from '../../command-line/context.ts';
import { type WriteFlags, withLocal, withRecord, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface PatchFlags extends ObjectFlags, WriteFlags {
  readonly patch?: string;
  readonly patchFile?: string;
  readonly type: string;
  readonly subresource?: string;
}

export const patchCommand: CommandDefinition = (parent, context) => {
  withRecord(withLocal(withWrite(targetCommand(parent, 'patch'))))
    .description(`Patch objects: wherry patch deploy web -p '{"spec":{"replicas":2}}'`)
    .option('-p, --patch <patch>', 'the patch, in JSON or YAML')
    .option('--patch-file <file>', 'a file with the patch')
    .option('--type <type>', 'json, merge or strategic', 'strategic')
    .option('--subresource <name>', 'subresource to patch: status or scale')
    .action(targetAction(context, async () => (await import('./patch.ts')).patch));
};
