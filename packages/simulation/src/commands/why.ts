import * as kubectl from '@wherry/kubectl/portable';
import { historyText, objectHistory } from '@wherry/lab';
import type { Command } from 'commander';
import type { ClusterAccess } from './cluster-access.ts';

export function whyCommand(parent: Command, context: kubectl.Context, { cluster, connect }: ClusterAccess): void {
  kubectl.whyCommand(parent, context, async () => {
    const processes = [...cluster.processes.values()];
    return {
      schedulers: processes.flatMap(({ spec }) => (spec.kind === 'scheduler' ? [`https://${spec.addresses[0]}`] : [])),
      connect: async (scheduler) => connect(scheduler.replace(/^https?:\/\//, '')),
      async history(resource, object, all, isCompact) {
        const history = objectHistory(
          processes.map(({ name, log }) => ({ member: name, ...log.kept() })),
          resource,
          object,
        );
        return { ...history, lines: historyText(history, all, isCompact) };
      },
    };
  });
}
