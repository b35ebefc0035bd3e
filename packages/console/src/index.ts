// The page that shows a running cluster, for `wherry console` and the playground.
//
// The problem. People look at the console while the cluster fails, which is when the cluster answers no questions.
//
// The idea. A monitor samples the daemons and follows the objects all the time, and keeps what it has seen. The page
// reads that memory, for the present or for an earlier time.
//
// The invariant. Looking changes nothing, and no state is guessed. What the monitor has not observed is shown as
// unknown.

export { clientsViews, type StepClients } from './cluster/clients-view.ts';
export type { ConsoleHost, Following, RunOutcome } from './cluster/console-host.ts';
export { type Count, nextCount, ratesOf, requestCounters } from './cluster/rates.ts';
export {
  type ClientsReading,
  type LoadReading,
  loadMetrics,
  nextClientsLoad,
  nextLoad,
  sumOf,
} from './cluster/server-load.ts';
export { Monitor } from './monitor/monitor.ts';
export { keyOf, type ObjectRecord } from './objects/record.ts';
export { type ConsoleApi, consoleApi } from './server/console-api.ts';
export { consoleServer } from './server/console-server.ts';
export { foreignSite, guardedServer, sendLabPage } from './server/guarded-server.ts';
export type * from './view/view.ts';
