export { flags } from './flags.ts';
export { runScheduler } from './run.ts';
