import type { CommandDefinition } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type WriteFlags,
  withConnectionFlags,
  withFiles,
  withWrite,
} from '../../command-line/flags.ts';

export interface AutoscaleFlags extends ConnectionFlags, FileFlags, WriteFlags {
  readonly name?: string;
  readonly min?: string;
  readonly max: string;
  readonly cpuPercent?: string;
}

export const autoscaleCommand: CommandDefinition = (parent, context) => {
  withWrite(withFiles(withConnectionFlags(parent.command('autoscale'))))
    .description('Create a HorizontalPodAutoscaler for a workload: wherry autoscale deployment web --min=2 --max=5')
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names of objects of this type')
    .option('--name <name>', 'name of the autoscaler (default: the name of the object)')
    .option('--min <count>', 'minimum number of replicas')
    .requiredOption('--max <count>', 'maximum number of replicas')
    .option('--cpu-percent <percent>', 'target CPU utilization, in percent of the requests')
    .action(async (type: string | undefined, names: readonly string[], flags: AutoscaleFlags) =>
      (await import('./autoscale.ts')).autoscale(context, type === undefined ? [] : [type, ...names], flags),
    );
};
