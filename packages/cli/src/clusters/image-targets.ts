import { existsSync } from 'node:fs';
import { type Context, hasAnyRecord } from '@wherry/clusters/home';
import { ClusterContainer } from '../container/cluster-container.ts';
import { readContainerRecord } from '../container/record.ts';
import { observeDaemons } from '../daemons/records.ts';
import { containerdNodes } from '../lifecycle/containerd.ts';
import { hasRunningMachines } from '../machines/images.ts';
import { layoutsIn } from '../state/kubeconfig-cluster.ts';

/**
 * The clusters that receive an image when --name is omitted: every cluster running in a container, on machines or on containerd,
 * and one other cluster on this host, since those share an engine. If there are none, "default", which need not exist yet.
 */
export async function targetClusters(context: Context): Promise<readonly string[]> {
  const layouts = layoutsIn(context.home).filter(hasAnyRecord);
  const onEngine = layouts.filter((layout) => existsSync(layout.config) && containerdNodes(layout).length === 0);
  const onContainerd = layouts.filter(
    (layout) => containerdNodes(layout).length > 0 && observeDaemons(layout).length > 0,
  );
  const names = [...onEngine.slice(0, 1), ...onContainerd].map(({ name }) => name);
  for (const layout of layouts) {
    const record = readContainerRecord(layout);
    if (record !== undefined && (await new ClusterContainer(context, layout, record).isRunning())) {
      names.push(layout.name);
    }
    if (await hasRunningMachines(context, layout)) {
      names.push(layout.name);
    }
  }
  return names.length === 0 ? ['default'] : names;
}
