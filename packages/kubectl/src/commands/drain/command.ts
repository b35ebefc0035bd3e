import type { Command } from 'commander';
import type { CommandDefinition, Context } from '../../command-line/context.ts';
import { type ConnectionFlags, type WriteFlags, withConnectionFlags, withWrite } from '../../command-line/flags.ts';

export interface CordonFlags extends ConnectionFlags, WriteFlags {
  readonly selector?: string;
}
export interface DrainFlags extends CordonFlags {
  readonly podSelector?: string;
  readonly ignoreDaemonsets?: boolean;
  readonly deleteEmptydirData?: boolean;
  readonly force?: boolean;
  readonly disableEviction?: boolean;
  readonly kubeApiQps: string;
  readonly gracePeriod: string;
  readonly timeout: string;
  readonly skipWaitForDeleteTimeout: string;
}
export const cordonCommand: CommandDefinition = (parent, context) => define('cordon', parent, context);
export const uncordonCommand: CommandDefinition = (parent, context) => define('uncordon', parent, context);

function define(verb: 'cordon' | 'uncordon', parent: Command, context: Context): void {
  withWrite(withConnectionFlags(parent.command(verb)))
    .description(verb === 'cordon' ? 'Mark nodes as unschedulable' : 'Mark nodes as schedulable')
    .argument('[nodes...]', 'names of nodes')
    .option('-l, --selector <labels>', 'nodes with these labels')
    .action(async (nodes: readonly string[], flags: CordonFlags) =>
      (await import('./cordon.ts')).cordonAll(context, verb, nodes, flags),
    );
}

export const drainCommand: CommandDefinition = (parent, context) => {
  withWrite(withConnectionFlags(parent.command('drain')))
    .description('Cordon nodes and evict their pods, respecting disruption budgets')
    .argument('[nodes...]', 'names of nodes')
    .option('-l, --selector <labels>', 'nodes with these labels')
    .option('--pod-selector <labels>', 'only pods with these labels')
    .option('--ignore-daemonsets', 'skip pods that a DaemonSet manages')
    .option('--delete-emptydir-data', 'also evict pods with emptyDir volumes, whose data is lost')
    .option('--force', 'also evict pods that have no controller')
    .option('--disable-eviction', 'delete pods instead of evicting them, bypassing disruption budgets')
    .option('--kube-api-qps <number>', 'requests a second to each API group; kubectl always sends 5', '5')
    .option('--grace-period <seconds>', 'grace period; -1 uses the pod’s own', '-1')
    .option('--timeout <duration>', 'give up after this long; 0s waits forever', '0s')
    .option(
      '--skip-wait-for-delete-timeout <seconds>',
      'do not wait for pods that have been terminating for longer than this; 0 waits for all',
      '0',
    )
    .action(async (nodes: readonly string[], flags: DrainFlags) =>
      (await import('./drain.ts')).drain(context, nodes, flags),
    );
};
