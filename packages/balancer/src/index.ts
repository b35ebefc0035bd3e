export { flags, readConfig } from './config/config.ts';
export type { Backend } from './pool/pool.ts';
export type { Checker } from './probe/https-checker.ts';
export { startCheckedPool } from './server/checked-pool.ts';
