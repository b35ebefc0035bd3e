import type { ApiObject, Resource } from '@wherry/api';
import { undiciTransport } from '@wherry/client';
import type { ConnectionFlags, WhySite } from '@wherry/kubectl';
import { kubeconfigFile } from '@wherry/kubectl/lazy';
import { historyText, type ObjectHistory, objectHistory, readLogs } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { listLogs } from '../lab/sites/lab-cluster.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { officialVersions } from '../state/official.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';

/** The logs and schedulers of the kubeconfig's cluster, as far as it runs on this machine. */
export function whySite(context: Context, flags: ConnectionFlags): WhySite {
  const named = layoutOfKubeconfig(kubeconfigFile(context, flags));
  const layout = named !== undefined && isOwnCluster(named) ? named : undefined;
  const { official = {}, ports } = (layout && readConfig(layout)) ?? {};
  const programs = Object.keys(officialVersions(official)).filter((program) => program !== 'etcd');
  if (programs.length > 0) {
    const verb = programs.length === 1 ? 'logs' : 'log';
    context.terminal.err(
      `Warning: causes and decisions are missing here, because ${programs.join(', ')} ${verb} no plans and no revisions`,
    );
  }
  const schedulers = (ports?.schedulers ?? []).map((port) => `https://127.0.0.1:${port}`);
  return {
    schedulers: official.scheduler === undefined ? schedulers : undefined,
    connect: async (server, session) =>
      undiciTransport({ ...(await session.authenticate()), headers: {}, proxyUrl: undefined, server }),
    async history(resource, object, all, isCompact) {
      const history = await loggedHistory(layout, resource, object);
      return { ...history, lines: historyText(history, all, isCompact) };
    },
  };
}

/** @param layout undefined for a cluster whose daemons run elsewhere */
export async function loggedHistory(
  layout: ClusterLayout | undefined,
  resource: Resource,
  object: ApiObject,
): Promise<ObjectHistory> {
  return objectHistory(layout === undefined ? [] : await readLogs(listLogs(layout)), resource, object);
}
