import type { CommandDefinition } from '../../command-line/context.ts';
import { type WriteFlags, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface AutoscaleFlags extends ObjectFlags, WriteFlags {
  readonly name?: string;
  readonly min?: string;
  readonly max: string;
  readonly cpuPercent?: string;
}

export const autoscaleCommand: CommandDefinition = (parent, context) => {
  withWrite(targetCommand(parent, 'autoscale'))
    .description('Create a HorizontalPodAutoscaler for a workload: wherry autoscale deployment web --min=2 --max=5')
    .option('--name <name>', 'name of the autoscaler (default: the name of the object)')
    .option('--min <count>', 'minimum number of replicas')
    .requiredOption('--max <count>', 'maximum number of replicas')
    .option('--cpu-percent <percent>', 'target CPU utilization, in percent of the requests')
    .action(targetAction(context, async () => (await import('./autoscale.ts')).autoscale));
};
