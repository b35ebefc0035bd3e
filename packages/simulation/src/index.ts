export { type ClusterOptions, SimulatedCluster } from './cluster/cluster.ts';
export { untilNoProblem } from './cluster/readiness.ts';
export { ChunkQueue } from './network/chunk-queue.ts';
export type { NetworkHost } from './network/network.ts';
export type { SimulatedProcess } from './process/process.ts';
export type { World } from './process/world.ts';
export { Life } from './time/life.ts';
export { Timeline } from './time/timeline.ts';
export { Trace } from './time/trace.ts';
