export { flags } from './flags.ts';
export type { Exchange } from './forward/exchange.ts';
export { runDns } from './run.ts';
