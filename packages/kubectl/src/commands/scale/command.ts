import type { CommandDefinition } from '../../command-line/context.ts';
import { type SelectorFlags, type WriteFlags, withRecord, withSelector, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface ScaleFlags extends ObjectFlags, SelectorFlags, WriteFlags {
  readonly replicas: string;
  readonly currentReplicas: string;
  readonly resourceVersion?: string;
  readonly timeout: string;
}

export const scaleCommand: CommandDefinition = (parent, context) => {
  withRecord(withWrite(withSelector(targetCommand(parent, 'scale'))))
    .description('Set the number of replicas: wherry scale deployment/web --replicas=5')
    .requiredOption('--replicas <count>', 'desired number of replicas')
    .option('--current-replicas <count>', 'only if this is the current number; -1 matches any', '-1')
    .option('--resource-version <version>', 'only if the object has this resourceVersion')
    .option('--timeout <duration>', 'wait this long for the replicas to exist; 0s does not wait', '0s')
    .action(targetAction(context, async () => (await import('./scale.ts')).scale));
};
