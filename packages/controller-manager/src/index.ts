export { flags } from './flags.ts';
export { runControllerManager } from './run.ts';
export type { Machine } from './runtime/machines.ts';
