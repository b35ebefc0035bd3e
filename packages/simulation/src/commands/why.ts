import * as kubectl from '@wherry/kubectl/portable';
import { eventsOfLogs, historyText, objectHistory } from '@wherry/lab';
import type { Command } from 'commander';
import type { ClusterAccess } from './cluster-access.ts';

export function whyCommand(parent: Command, context: kubectl.Context, { cluster, connect }: ClusterAccess): void {
  kubectl.whyCommand(parent, context, async () => {
    const processes = [...cluster.processes.values()];
    return {
      schedulers: processes.flatMap(({ spec }) => (spec.kind === 'scheduler' ? [`https://${spec.addresses[0]}`] : [])),
      connect: async (scheduler) => connect(scheduler.replace(/^https?:\/\//, '')),
      async history(resource, object, all, isCompact) {
        const events = eventsOfLogs(processes.map(({ name, log }) => ({ member: name, lines: log.lines() })));
        const history = objectHistory(events, resource, object);
        return { changes: history.changes, lines: historyText(history, all, isCompact) };
      },
    };
  });
}
