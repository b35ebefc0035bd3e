import type { Message, MessageOf, NodeId } from '../raft/types.ts';
import type { ClusterState } from './cluster-state.ts';

/**
 * The transport between members, implemented by `peer/peer-hub.ts`. Messages may be lost,
 * duplicated or delayed; Raft retries as needed.
 */
export interface Peers {
  /** @returns false if the message was certainly not sent */
  send(message: Message): boolean;
  /** Streams InstallSnapshot and its data. Resolves to true once the receiver has stored it durably. */
  sendSnapshot(message: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<boolean>;
  /** Called once, before anything is sent. */
  start(events: PeerEvents): void;
  /** Sets the members and their URLs. Called before `start` and after each possible change. */
  setMembers(cluster: ClusterState): void;
}

export interface PeerEvents {
  message(message: Message): void;
  /** A connection to a peer came up, or broke and could not be re-established at once. */
  connection(peer: NodeId, up: boolean): void;
  /** A snapshot is arriving. Resolves once it is durable and installed. */
  snapshot(message: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<void>;
  /** Whether this member's log is empty, as a new member's is. */
  isEmpty(): boolean;
  /** A peer has rejected this member permanently. */
  rejected(reason: string): void;
}

/** The transport of a single-member cluster. */
export const noPeers: Peers = {
  send: () => false,
  sendSnapshot: async () => false,
  start() {},
  setMembers() {},
};
