import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { NO_MEMBER, type NodeId } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import type { Answer } from '../replica/waiters.ts';
import { type Codec, encode, NO_HEADER_FIELDS } from '../schema/codec.ts';
import { isStoreErrorKind } from '../schema/errors.ts';
import { requests, responses } from '../schema/frames.ts';
import {
  leaseIdRequest,
  leaseKeepAliveResponse,
  leaseTimeToLiveRequest,
  leaseTimeToLiveResponse,
  wireError,
} from '../schema/lease-watch-codecs.ts';
import type { Requests } from './requests.ts';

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

  /** Forwards a request in its framed-protocol encoding. @param kind a request kind of `frames.ts` */
  forward<T extends object>(kind: number, request: Buffer, response: Codec<T>, answer: Answer<T>): void {
    const { leader } = this.#replica.raft;
    if (leader === NO_MEMBER || this.#replica.isLeader)
      answer({ refused: leader === NO_MEMBER ? 'noLeader' : 'leaderChanged' });
    else void this.#send(leader, Buffer.concat([Buffer.from([kind]), request]), response, answer);
  }

  async #send<T extends object>(leader: NodeId, payload: Buffer, codec: Codec<T>, answer: Answer<T>): Promise<void> {
    const bytes = await this.#callPeer(leader, payload);
    answer(bytes === undefined ? { refused: 'timeout' } : readResponse(bytes, codec));
  }
}

function readResponse<T extends object>(bytes: Buffer, codec: Codec<T>): T | Refusal {
  const reader = new ByteReader(bytes);
  if (reader.u8() === responses.ok) return codec.read(reader);
  const { kind, detail } = wireError.read(reader);
  const refused = isStoreErrorKind(kind) ? kind : 'unavailable';
  return { refused, ...(detail === undefined ? {} : { detail }) };
}

/** Handles a forwarded lease request. A member that is not the leader refuses it. */
export function handleLeaseRequest(service: Requests, payload: Buffer): Promise<Buffer> {
  return new Promise((resolve) => {
    const respond = <T extends object>(codec: Codec<T>): Answer<T> => {
      return (outcome) => resolve(writeResponse(codec, outcome));
    };
    const reader = new ByteReader(payload);
    const kind = reader.u8();
    if (kind === requests.leaseKeepAlive) {
      service.renewAsLeader(leaseIdRequest.read(reader).id, respond(leaseKeepAliveResponse));
    } else if (kind === requests.leaseTimeToLive) {
      const { id, keys } = leaseTimeToLiveRequest.read(reader);
      service.timeToLiveAsLeader(id, keys === true, respond(leaseTimeToLiveResponse));
    } else throw new MalformedBytes(`unknown peer request ${kind}`);
  });
}

function writeResponse<T extends object>(codec: Codec<T>, outcome: T | Refusal): Buffer {
  const writer = new ByteWriter(64);
  writer.u8(isRefusal(outcome) ? responses.error : responses.ok);
  if (isRefusal(outcome)) writer.bytes(encode(wireError, { kind: outcome.refused }));
  else codec.write(writer, outcome, NO_HEADER_FIELDS);
  return writer.finish();
}
