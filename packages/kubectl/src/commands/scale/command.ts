import type { CommandDefinition } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type SelectorFlags,
  type WriteFlags,
  withConnectionFlags,
  withFiles,
  withSelector,
  withWrite,
} from '../../command-line/flags.ts';

export interface ScaleFlags extends ConnectionFlags, FileFlags, SelectorFlags, WriteFlags {
  readonly replicas: string;
  readonly currentReplicas: string;
  readonly resourceVersion?: string;
  readonly timeout: string;
}

export const scaleCommand: CommandDefinition = (parent, context) => {
  withWrite(withSelector(withFiles(withConnectionFlags(parent.command('scale')))))
    .description('Set the number of replicas: wherry scale deployment/web --replicas=5')
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names of objects of this type')
    .requiredOption('--replicas <count>', 'desired number of replicas')
    .option('--current-replicas <count>', 'only if this is the current number; -1 matches any', '-1')
    .option('--resource-version <version>', 'only if the object has this resourceVersion')
    .option('--timeout <duration>', 'wait this long for the replicas to exist; 0s does not wait', '0s')
    .action(async (type: string | undefined, names: readonly string[], flags: ScaleFlags) =>
      (await import('./scale.ts')).scale(context, type === undefined ? [] : [type, ...names], flags),
    );
};
