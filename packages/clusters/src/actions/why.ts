import type { ApiObject, Resource } from '@wherry/api';
import type { Context, WhySources } from '@wherry/kubectl/portable';
import { type Cluster, historyText, type ObjectHistory, objectHistory, readLogs } from '@wherry/lab';

/**
 * What `wherry why` reads of a cluster besides its API.
 * @param connect reaches a scheduler with the credentials of the command's own kubeconfig
 */
export async function whySources(
  { terminal }: Context,
  cluster: Cluster,
  connect: WhySources['connect'],
): Promise<WhySources> {
  const { official = {} } = await cluster.setup();
  const programs = Object.keys(official).filter((program) => program !== 'etcd');
  if (programs.length > 0) {
    const verb = programs.length === 1 ? 'logs' : 'log';
    terminal.err(
      `Warning: causes and decisions are missing here, because ${programs.join(', ')} ${verb} no plans and no revisions`,
    );
  }
  return {
    schedulers: cluster.schedulerUrls === undefined ? [] : await cluster.schedulerUrls(),
    connect,
    async history(resource, object, all, isCompact) {
      const history = await historyOf(cluster, resource, object);
      return { ...history, lines: historyText(history, all, isCompact) };
    },
  };
}

/** What the daemons have logged about an object. */
export async function historyOf(cluster: Cluster, resource: Resource, object: ApiObject): Promise<ObjectHistory> {
  return objectHistory(await readLogs(await cluster.logs()), resource, object);
}
