import type { CommandDefinition } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type WriteFlags,
  withConnectionFlags,
  withFiles,
  withWrite,
} from '../../command-line/flags.ts';

export interface PatchFlags extends ConnectionFlags, FileFlags, WriteFlags {
  readonly patch?: string;
  readonly patchFile?: string;
  readonly type: string;
  readonly subresource?: string;
}

export const patchCommand: CommandDefinition = (parent, context) => {
  withWrite(withFiles(withConnectionFlags(parent.command('patch'))))
    .description(`Patch objects: wherry patch deploy web -p '{"spec":{"replicas":2}}'`)
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names of objects of this type')
    .option('-p, --patch <patch>', 'the patch, in JSON or YAML')
    .option('--patch-file <file>', 'a file with the patch')
    .option('--type <type>', 'json, merge or strategic', 'strategic')
    .option('--subresource <name>', 'subresource to patch: status or scale')
    .action(async (type: string | undefined, names: readonly string[], flags: PatchFlags) =>
      (await import('./patch.ts')).patch(context, type === undefined ? [] : [type, ...names], flags),
    );
};
