import type { Clock, Health, Profiles } from '@wherry/daemon';
import type { EtcdApi } from '../etcd/server/etcd-api.ts';
import type { PeerNetwork } from '../peer/peer-hub.ts';
import type { Address, ClusterFlags } from '../replica/identity.ts';
import type { ReplicaParts } from '../replica/options.ts';
import type { Peers } from '../replica/peers.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import type { Replica } from '../replica/replica.ts';
import type { MemberOperations } from '../service/member-operations.ts';
import type { Requests } from '../service/requests.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import type { ClientListener } from '../transport/listen.ts';
import type { WalIdentity } from '../wal/recovery.ts';
import type { ClientSession } from './client-gate.ts';

/** What a member needs of its machine. Implemented by `node-platform.ts` and by the simulation. */
export interface StorePlatform extends Pick<ReplicaParts, 'onFatal'> {
  /**
   * @param flags needed to import a directory that etcdutl made
   * @throws Error if another process uses the directory, or it has data that cannot be served
   */
  openData(dataDir: string, flags?: Omit<ClusterFlags, 'dataDir'>): Promise<MemberData>;
  readonly peers: PeerNetwork;
  /** Absent in the simulation. */
  readonly profiles?: (clock: Clock) => Profiles;
  /** Lets the simulation observe and lose single Raft messages. */
  wrapPeers?(peers: Peers): Peers;
  listenForClients(address: Address, member: RunningMember): Promise<ClientListener>;
}

export interface MemberData extends Pick<ReplicaParts, 'disk' | 'files'> {
  /** See `ReplicaParts.mayBlock`. */
  readonly mayBlock: boolean;
  /** Present if the operator has asked that the state be replaced. Call it once that has been attempted. */
  readonly endPurge?: (() => Promise<void>) | undefined;
  /** Gives the cluster state of a log that has none. Absent in the simulation. */
  readonly migrateLog?: (owner: WalIdentity) => Bootstrap;
  close(): Promise<void>;
}

/** A member that has recovered, as its client ports see it. */
export interface RunningMember {
  readonly replica: Replica;
  readonly requests: Requests;
  readonly cluster: MemberOperations;
  readonly health: Health;
  readonly grpc: EtcdApi;
  /** Calls `serve` for a new connection as soon as the member serves clients, unless it has closed by then. */
  admit(stream: ByteStream, serve: () => ClientSession): void;
  /** Serves the framed protocol on an authenticated connection. */
  serveFrames(stream: ByteStream): void;
}
