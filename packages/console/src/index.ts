export { type ConsoleCluster, Refused, type RunOutcome } from './cluster/console-cluster.ts';
export { faultView } from './cluster/fault-view.ts';
export { type Count, nextCount, ratesOf, requestCounters } from './cluster/rates.ts';
export { Monitor } from './monitor/monitor.ts';
export { keyOf } from './objects/record.ts';
export { type ConsoleApi, consoleApi } from './server/console-api.ts';
export { consoleServer } from './server/console-server.ts';
export { foreignSite, guardedServer, sendLabPage } from './server/guarded-server.ts';
export type * from './view/view.ts';
