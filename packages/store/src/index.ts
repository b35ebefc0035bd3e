// What the simulation needs to run members and to operate them. None of it imports a module of Node.js.
export { CallFailed } from './etcd/client/errors.ts';
export { range } from './mvcc/range.ts';
export type { Channel, OperatorMachine } from './operator/machine.ts';
export { operate } from './operator/operate.ts';
export type { Operation } from './operator/operations.ts';
export type { Message } from './raft/types.ts';
export type { Address } from './replica/identity.ts';
export type { PeerEvents, Peers } from './replica/peers.ts';
export { type Codec, encode } from './schema/codec.ts';
export { flags } from './server/flags.ts';
export type { RunningMember, StorePlatform } from './server/platform.ts';
export { runMember } from './server/run.ts';
export { describeEntry, raftPage } from './service/raft-page.ts';
export { SimulatedDisk } from './simulated/simulated-disk.ts';
export type { ByteStream } from './transport/byte-stream.ts';
