import type { Command } from 'commander';
import type { CommandDefinition, Context } from '../../command-line/context.ts';
import {
  type SelectorFlags,
  type WriteFlags,
  withLocal,
  withRecord,
  withSelector,
  withWrite,
} from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand } from '../../command-line/object-command.ts';

export interface LabelFlags extends ObjectFlags, SelectorFlags, WriteFlags {
  readonly overwrite?: boolean;
  readonly list?: boolean;
  readonly resourceVersion?: string;
  readonly allNamespaces?: boolean;
  readonly fieldSelector?: string;
}

export const labelCommand: CommandDefinition = (parent, context) => define('label', 'labels', parent, context);
export const annotateCommand: CommandDefinition = (parent, context) =>
  define('annotate', 'annotations', parent, context);

function define(verb: string, field: 'labels' | 'annotations', parent: Command, context: Context): void {
  withRecord(withLocal(withWrite(withSelector(objectCommand(parent, verb)))))
    .description(`Change ${field}: wherry ${verb} pod web tier=front debug-`)
    .argument('[type]', 'type, or type/name')
    .argument('[args...]', `names, then key=value to set and key- to remove`)
    .option('--overwrite', 'overwrite existing values')
    .option('--list', `show the ${field}`)
    .option('-A, --all-namespaces', 'with --all or a selector: in all namespaces')
    .option('--field-selector <fields>', 'field selector')
    .option('--resource-version <version>', 'only if the object has this resourceVersion')
    .action(async (type: string | undefined, args: readonly string[], flags: LabelFlags) =>
      (await import('./label.ts')).change(context, field, type === undefined ? [] : [type, ...args], flags),
    );
}
