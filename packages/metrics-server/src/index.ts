export { respond } from './api/routes.ts';
export { flags } from './flags.ts';
export { runMetricsServer } from './run.ts';
