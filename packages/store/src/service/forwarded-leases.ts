import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import type { Answer } from '../replica/waiters/waiters.ts';
import { type Codec, encode, NO_HEADER_FIELDS } from '../schema/codec.ts';
import { requests, responses } from '../schema/frames.ts';
import {
  leaseIdRequest,
  leaseKeepAliveResponse,
  leaseTimeToLiveRequest,
  leaseTimeToLiveResponse,
  wireError,
} from '../schema/lease-watch-codecs.ts';
import type { Requests } from './requests.ts';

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
    } else {
      throw new MalformedBytes(`unknown peer request ${kind}`);
    }
  });
}

function writeResponse<T extends object>(codec: Codec<T>, outcome: T | Refusal): Buffer {
  const writer = new ByteWriter(64);
  writer.u8(isRefusal(outcome) ? responses.error : responses.ok);
  if (isRefusal(outcome)) {
    writer.bytes(encode(wireError, { kind: outcome.refused }));
  } else {
    codec.write(writer, outcome, NO_HEADER_FIELDS);
  }
  return writer.finish();
}
