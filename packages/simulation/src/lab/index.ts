// Experiments and commands on a simulated cluster. Unlike the main entry point, this brings kubectl's commands.
export { SimulatedCluster } from '../cluster/cluster.ts';
export { untilNoProblem } from '../cluster/readiness.ts';
export { parseUpArgs } from '../commands/daemons.ts';
export { runCommand } from '../commands/run-command.ts';
export type { ClusterSettings } from '../daemons/settings.ts';
export { experimentCluster } from './experiment-cluster.ts';
export { whyNotSimulated } from './needs-real.ts';
export { playOn, simulate } from './simulate.ts';
