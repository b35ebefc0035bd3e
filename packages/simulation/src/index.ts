export { type ClusterOptions, SimulatedCluster } from './cluster/cluster.ts';
export { untilNoProblem } from './cluster/readiness.ts';
export { Life } from './time/life.ts';
export { Timeline } from './time/timeline.ts';
export { Trace } from './time/trace.ts';
