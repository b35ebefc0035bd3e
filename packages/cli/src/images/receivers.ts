import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { layoutOfKubeconfig } from '../cluster/kubeconfig-cluster.ts';
import { ClusterContainer } from '../container/cluster-container.ts';
import { readContainerRecord } from '../container/record.ts';
import type { Context } from '../context.ts';

/**
 * The clusters that get an image when none is named: each one that runs inside a container, and one of those on this
 * host, since these share an engine. Without any it is the cluster "default", which need not exist yet.
 */
export async function imageReceivers(context: Context): Promise<readonly string[]> {
  const layouts = (existsSync(context.home) ? readdirSync(context.home, { withFileTypes: true }) : [])
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => layoutOfKubeconfig(join(context.home, name, 'kubeconfig')) ?? []);
  const names = layouts
    .filter(({ config }) => existsSync(config))
    .slice(0, 1)
    .map(({ name }) => name);
  for (const layout of layouts) {
    const record = readContainerRecord(layout);
    if (record !== undefined && (await new ClusterContainer(context, layout, record).isRunning()))
      names.push(layout.name);
  }
  return names.length === 0 ? ['default'] : names;
}
