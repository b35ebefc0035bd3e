import { systemClock } from '@wherry/daemon';
import { SimulatedCluster } from '../cluster/cluster.ts';

type Size = Pick<ConstructorParameters<typeof SimulatedCluster>[0], 'nodes' | 'hollowNodes'>;

export async function startedCluster(size: Size = { hollowNodes: 1 }): Promise<SimulatedCluster> {
  const nextTurn = (fn: () => void) => systemClock.setTimer(0, fn);
  const cluster = new SimulatedCluster({ seed: 1, nextTurn, ...size });
  await cluster.run(cluster.up());
  return cluster;
}
