import { type ConnectionFlags, durationMs, withConnectionFlags } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { CommandDefinition } from '../context.ts';

interface AddonsFlags extends ConnectionFlags {
  readonly advertiseServer?: string;
  readonly metrics?: boolean;
  readonly timeout: string;
}

/** `wherry addons …`: what `wherry up` does by itself, for clusters that are put together by hand. */
export const addonsCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('addons').description('what every cluster has beyond its API server’s own objects');
  withConnectionFlags(group.command('apply'))
    .description(
      'create the Service of the cluster DNS, the rights of the pod network, the default StorageClass and what lets hosts join, as far as missing',
    )
    .option('--advertise-server <url>', 'URL at which hosts that join reach the API server (default: as this command)')
    .option('--metrics', 'also make metrics.k8s.io an API of the cluster, which a metrics-server of wherry answers')
    .option('--timeout <duration>', 'how long to wait for the API server; 0s is as long as it takes', '2m0s')
    .action(async (flags: AddonsFlags) => {
      const [{ whenReady, withSession }, { ensureAddons }, { ensureMetricsApi }] = await Promise.all([
        import('@wherry/kubectl/lazy'),
        import('../cluster/addons.ts'),
        import('../cluster/metrics-objects.ts'),
      ]);
      const timeoutMs = durationMs('--timeout', flags.timeout);
      if (timeoutMs < 0) throw new Failure(`--timeout ${flags.timeout} is negative: give a duration such as 2m`);
      await withSession(context, flags, (session) =>
        whenReady(context, session, timeoutMs, async (signal) => {
          const { client, connection } = session;
          const info = { server: flags.advertiseServer ?? connection.server, authority: connection.ca ?? '' };
          await ensureAddons(client, info, signal);
          if (flags.metrics) await ensureMetricsApi(client, info, signal);
        }),
      );
      context.terminal.out('add-ons are there');
    });
};
