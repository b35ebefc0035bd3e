// The commands that work on every kind of cluster: `status`, `daemon`, `node`, `fault`, `why`, `lab` and `console`.
//
// The problem. A cluster may be simulated, or be processes, containers or machines. Commands that are written for each
// kind soon differ in their flags, columns and messages.
//
// The idea. Each command is written once, against the lab's `Cluster`. The program that has the command gives it the
// cluster.
//
// The invariant. No command here asks which kind of cluster it has.

export { faultCure, faultLines, warnOfFaults } from './actions/active-faults.ts';
export { endAllFaults } from './actions/fault.ts';
export { findDaemon } from './actions/find.ts';
export * as actions from './actions/index.ts';
export { whySources } from './actions/why.ts';
