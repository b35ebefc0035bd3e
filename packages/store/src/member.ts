// What the simulation needs to run members. None of it imports a module of Node.js.
export type { Address } from './replica/identity.ts';
export { addressOf } from './replica/identity.ts';
export { flags } from './server/flags.ts';
export type { RunningMember, StorePlatform } from './server/platform.ts';
export { runMember } from './server/run.ts';
export { SimulatedDisk } from './simulated/simulated-disk.ts';
export type { ByteStream } from './transport/byte-stream.ts';
