import type { CommandDefinition, Context } from '@wherry/clusters/home';
import { type ConnectionFlags, durationMs, withConnectionFlags } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { providerEvenIfDamaged, targetOfKubeconfig } from '../clusters/open.ts';

interface AddonsFlags extends ConnectionFlags {
  readonly advertiseServer?: string;
  readonly metrics?: boolean;
  readonly timeout: string;
}

const ON_MACHINES =
  'run "kubeadm init phase addon all --config /etc/kubernetes/kubeadm.yaml", and "kubectl apply -f /etc/kubernetes/addons"';

/** `wherry addons`: the add-on step of `wherry up`, for clusters that are assembled by hand. */
export const addonsCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('addons').description('manage the add-on objects of a cluster');
  withConnectionFlags(group.command('apply'))
    .description(
      'create missing add-ons: the DNS Service, RBAC for the pod network and for joining hosts, the default StorageClass',
    )
    .option('--advertise-server <url>', 'API server URL for joining hosts (default: the one this command uses)')
    .option('--metrics', 'also register the metrics.k8s.io APIService, served by the metrics-server daemon')
    .option('--timeout <duration>', 'how long to wait for the API server; 0s waits forever', '2m0s')
    .action(async (flags: AddonsFlags, command) => {
      const target = await targetOfKubeconfig(context, flags);
      if (target !== undefined) {
        await providerEvenIfDamaged(target).requireOwnDaemons(command, ON_MACHINES);
      }
      await applyAddons(context, flags);
    });
};

async function applyAddons(context: Context, flags: AddonsFlags): Promise<void> {
  const [{ whenReady, withSession }, { ensureAddons }, { ensureMetricsApi }] = await Promise.all([
    import('@wherry/kubectl/lazy'),
    import('../addons/addons.ts'),
    import('@wherry/presets/addons'),
  ]);
  const timeoutMs = durationMs('--timeout', flags.timeout);
  if (timeoutMs < 0) {
    throw new Failure(`--timeout ${flags.timeout} is negative: give a duration such as 2m`);
  }
  await withSession(context, flags, (session) =>
    whenReady(context, session, timeoutMs, async (signal) => {
      const { client, connection } = session;
      const info = { server: flags.advertiseServer ?? connection.server, authority: connection.ca ?? '' };
      await ensureAddons({ root: context.root, signal }, client, info);
      if (flags.metrics) {
        await ensureMetricsApi(client, info, signal);
      }
    }),
  );
  context.terminal.out('add-ons are there');
}
