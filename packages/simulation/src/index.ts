export { type ClusterOptions, SimulatedCluster } from './cluster/cluster.ts';
export { Life } from './time/life.ts';
export { Timeline } from './time/timeline.ts';
export { Trace } from './time/trace.ts';
