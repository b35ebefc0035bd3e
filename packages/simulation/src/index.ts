// A whole cluster in one process, on virtual time.
//
// The problem. Real failures take minutes to play out, and no two runs of one are the same.
//
// The idea. The daemons' own code runs unchanged, and only time, the network, disks and containers are simulated. One
// timeline orders all events, and moves straight to the next one.
//
// The invariant. Nothing waits for anything but the timeline, and all randomness comes from the seed. So a seed gives
// one run.
//
// Read on in cluster/cluster.ts.

export { type ClusterOptions, SimulatedCluster } from './cluster/cluster.ts';
export { whyNotSimulatedFault } from './cluster/faults.ts';
export { InFlight } from './cluster/in-flight.ts';
export { untilNoProblem } from './cluster/readiness.ts';
export { ChunkQueue } from './network/chunk-queue.ts';
export type { NetworkHost } from './network/network.ts';
export type { SimulatedProcess } from './process/process.ts';
export type { World } from './process/world.ts';
export { Life } from './time/life.ts';
export { type NextTurn, Timeline } from './time/timeline.ts';
export { Trace } from './time/trace.ts';
