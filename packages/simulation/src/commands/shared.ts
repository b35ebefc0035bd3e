// The commands that a simulated cluster shares with every other kind.

import { actions, whySources } from '@wherry/clusters';
import type { CommandHost } from '@wherry/clusters/commands';
import * as kubectl from '@wherry/kubectl/portable';
import type { Cluster } from '@wherry/lab';
import type { Command } from 'commander';
import { asCluster } from '../cluster/as-cluster.ts';
import type { Context, Definition } from './definition.ts';

export function shared(define: (parent: Command, host: CommandHost) => unknown): Definition {
  return (parent, context) => {
    define(parent, {
      context,
      withClusterFlags: (command) => command,
      open: async () => open(context),
      loadActions: async () => actions,
    });
  };
}

export function whyCommand(parent: Command, context: Context): void {
  const connect = async (scheduler: string) => context.connect(scheduler.replace(/^https?:\/\//, ''));
  kubectl.whyCommand(parent, context, () => whySources(context, open(context), connect));
}

function open({ cluster, status }: Context): Cluster {
  const own = asCluster(cluster, () => Promise.reject(new Error('A command cannot run another one')));
  return { ...own, status: status ?? own.status };
}
