// Experiments and commands on a simulated cluster, also in a browser. The commands' code is loaded with the first one.
export { SimulatedCluster } from '../cluster/cluster.ts';
export { untilNoProblem } from '../cluster/readiness.ts';
export type { ClusterSettings } from '../daemons/settings.ts';
export type { ChangingCommand } from '../shell/changing-command.ts';
export { experimentCluster } from './experiment-cluster.ts';
export { completeLine, onlyReads, runCommand, runLine } from './lazy-commands.ts';
export { whyNotSimulated } from './needs-real.ts';
export { playOn, simulate } from './simulate.ts';
