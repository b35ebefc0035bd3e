import type { CommandDefinition } from '../../command-line/context.ts';
import { type WriteFlags, withRecord, withSaveConfig, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface AutoscaleFlags extends ObjectFlags, WriteFlags {
  readonly name?: string;
  readonly min?: string;
  readonly max: string;
  readonly cpuPercent?: string;
  readonly cpu?: string;
  readonly memory?: string;
}

export const autoscaleCommand: CommandDefinition = (parent, context) => {
  withRecord(withSaveConfig(withWrite(targetCommand(parent, 'autoscale'))))
    .description('Create a HorizontalPodAutoscaler for a workload: wherry autoscale deployment web --min=2 --max=5')
    .option('--name <name>', 'name of the autoscaler (default: the name of the object)')
    .option('--min <count>', 'minimum number of replicas')
    .requiredOption('--max <count>', 'maximum number of replicas')
    .option('--cpu <target>', 'target CPU of each pod: a share of the requests such as 70%, or an amount such as 500m')
    .option('--memory <target>', 'target memory of each pod, such as 60% or 200Mi')
    .option('--cpu-percent <percent>', 'target CPU utilization, in percent of the requests')
    .action(targetAction(context, async () => (await import('./autoscale.ts')).autoscale));
};
