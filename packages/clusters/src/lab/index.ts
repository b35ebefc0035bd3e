// What `wherry` itself uses of the lab: for its challenges, for the commands of a run's steps, and to give it the clusters.

export type { Clusters, Host, LabContext } from '../lab-host/lab-context.ts';
export { makesItsCluster, type RunFlags } from '../lab-host/run-flags.ts';
export { findExperiment } from './experiments.ts';
export { connectWithJournal } from './guest/journaled-connection.ts';
export { removeCluster } from './guest/own-cluster.ts';
export { noteDaemons } from './guest/restore-daemons.ts';
export type { Visit } from './guest/visit-record.ts';
export { serveLivePage } from './live-page.ts';
export { defaultFlags } from './measured.ts';
export { openBrowser } from './open-browser.ts';
export { chooseSeed, saveRun } from './runs.ts';
