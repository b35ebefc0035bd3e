// What `wherry` itself uses of the lab: for its challenges, for the commands of a run's steps, and to give it the clusters.
export { findExperiment } from './lab/experiments.ts';
export { connectWithJournal } from './lab/guest/journaled-connection.ts';
export { removeCluster } from './lab/guest/own-cluster.ts';
export { noteDaemons } from './lab/guest/restore-daemons.ts';
export type { Visit } from './lab/guest/visit-record.ts';
export type { Clusters, Host, LabContext } from './lab/lab-context.ts';
export { serveLivePage } from './lab/live-page.ts';
export { defaultFlags } from './lab/measured.ts';
export { openBrowser } from './lab/open-browser.ts';
export { chooseSeed, saveRun } from './lab/runs.ts';
export { makesItsCluster, type RunFlags } from './lab/where.ts';
