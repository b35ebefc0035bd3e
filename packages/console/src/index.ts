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
