import { ByteReader } from '@wherry/formats';
import type { Refusal } from '../mvcc/refusal.ts';
import { NO_MEMBER, type NodeId } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import type { Answer } from '../replica/waiters/waiters.ts';
import type { Codec } from '../schema/codec.ts';
import { isStoreErrorKind } from '../schema/errors.ts';
import { responses } from '../schema/frames.ts';
import { wireError } from '../schema/lease-watch-codecs.ts';

/** Sends a request to another member. Resolves to undefined if there is no response. */
export type CallPeer = (member: NodeId, payload: Buffer) => Promise<Buffer | undefined>;

/** Forwards lease requests from a follower to the leader, the only member that tracks expiry. */
export class LeaseForwarding {
  readonly #replica: Replica;
  readonly #callPeer: CallPeer;

  constructor(replica: Replica, callPeer: CallPeer) {
    this.#replica = replica;
    this.#callPeer = callPeer;
  }

  /**
   * Forwards a request in its framed-protocol encoding.
   * @param kind a request kind of `frames.ts`
   */
  forward<T extends object>(kind: number, request: Buffer, response: Codec<T>, answer: Answer<T>): void {
    const { leader } = this.#replica.raft;
    if (leader === NO_MEMBER || this.#replica.isLeader) {
      answer({ refused: leader === NO_MEMBER ? 'noLeader' : 'leaderChanged' });
    } else {
      void this.#send(leader, Buffer.concat([Buffer.from([kind]), request]), response, answer);
    }
  }

  async #send<T extends object>(leader: NodeId, payload: Buffer, codec: Codec<T>, answer: Answer<T>): Promise<void> {
    const bytes = await this.#callPeer(leader, payload);
    answer(bytes === undefined ? { refused: 'timeout' } : readResponse(bytes, codec));
  }
}

function readResponse<T extends object>(bytes: Buffer, codec: Codec<T>): T | Refusal {
  const reader = new ByteReader(bytes);
  if (reader.u8() === responses.ok) {
    return codec.read(reader);
  }
  const { kind, detail } = wireError.read(reader);
  const refused = isStoreErrorKind(kind) ? kind : 'unavailable';
  return { refused, ...(detail === undefined ? {} : { detail }) };
}
