export { flags } from './flags.ts';
export { runControllerManager } from './run.ts';
