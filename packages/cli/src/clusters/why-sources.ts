import { undiciTransport } from '@wherry/client';
import { whySources } from '@wherry/clusters';
import { type Context, hasRecord, type OtherClusterFlags } from '@wherry/clusters/home';
import type { ConnectionFlags, WhySources } from '@wherry/kubectl';
import { kubeconfigFile } from '@wherry/kubectl/lazy';
import type { Cluster } from '@wherry/lab';
import { apiCluster } from '../connection/api-cluster.ts';
import { isOwnCluster } from '../state/stored-config.ts';
import { providerOf, targetOfKubeconfig } from './open.ts';
import { otherCluster } from './select.ts';

export async function openWhySources(
  context: Context,
  flags: ConnectionFlags & OtherClusterFlags,
): Promise<WhySources> {
  const cluster = (await otherCluster(context, flags)) ?? (await clusterOfKubeconfig(context, flags));
  return whySources(context, cluster, async (server, session) =>
    undiciTransport({ ...(await session.authenticate()), headers: {}, proxyUrl: undefined, server }),
  );
}

async function clusterOfKubeconfig(context: Context, flags: ConnectionFlags): Promise<Cluster> {
  const target = await targetOfKubeconfig(context, flags);
  if (
    target !== undefined &&
    (isOwnCluster(target.layout) || hasRecord(target.layout, 'machines') || hasRecord(target.layout, 'compose'))
  ) {
    return providerOf(target).cluster();
  }
  const kubeconfig = kubeconfigFile(context, flags);
  return apiCluster(context, { name: kubeconfig, folder: context.home, kubeconfig });
}
