// Upstream: etcd, server/etcdserver/api/v3rpc/lease.go.

import { ByteReader } from '@wherry/formats';
import { isRefusal } from '../../mvcc/refusal.ts';
import type { CommandResponse } from '../../replica/command.ts';
import type { Answer } from '../../replica/waiters/waiters.ts';
import {
  leaseGrantRequest,
  leaseGrantResponse,
  leaseIdRequest,
  leaseKeepAliveResponse,
  leaseRevokeResponse,
  leaseTimeToLiveRequest,
  leaseTimeToLiveResponse,
} from '../../schema/lease-watch-codecs.ts';
import type { LeaseId, LeaseKeepAliveResponse } from '../../schema/messages.ts';
import { leaseList, nothing } from '../protocol/codecs.ts';
import { type GrpcMethod, unary } from './method.ts';
import type { ServiceParts } from './service-parts.ts';
import { OK, toGrpcStatus } from './status.ts';

export function leaseMethods(parts: ServiceParts): Readonly<Record<string, GrpcMethod>> {
  const { requests, replica, context } = parts;
  return {
    LeaseGrant: unary(context, leaseGrantRequest, leaseGrantResponse, (request, answer) =>
      requests.leaseGrant(request, answer as Answer<object> as Answer<CommandResponse>),
    ),
    LeaseRevoke: unary(context, leaseIdRequest, leaseRevokeResponse, (request, answer, encoded) =>
      requests.command({ kind: 'leaseRevoke', request }, encoded, answer as Answer<object> as Answer<CommandResponse>),
    ),
    LeaseTimeToLive: unary(context, leaseTimeToLiveRequest, leaseTimeToLiveResponse, ({ id, keys }, answer) =>
      requests.leaseTimeToLive(id, keys === true, answer),
    ),
    LeaseLeases: unary(context, nothing, leaseList, (_, answer) =>
      replica.read((refusal) => {
        const { mvcc } = replica;
        answer(refusal ?? { revision: mvcc.revision, leases: [...mvcc.leases.all()].map(({ id }) => ({ id })) });
      }),
    ),
    LeaseKeepAlive: keepAlive(parts),
  };
}

/** One stream renews any number of leases. As in etcd, an unknown lease gets a TTL of 0. */
function keepAlive(parts: ServiceParts): GrpcMethod {
  const { requests, replica, context } = parts;
  return (call) => {
    const lost = { leaderLost: () => call.requiresLeader && call.finish(toGrpcStatus({ refused: 'noLeader' })) };
    parts.watches.add(lost);
    const send = (answer: LeaseKeepAliveResponse) =>
      call.send((writer) => leaseKeepAliveResponse.write(writer, answer, context()));
    let unanswered = 0;
    let ending = false;
    const endIfDone = () => {
      if (ending && unanswered === 0) {
        call.finish(OK);
      }
    };
    return {
      message(bytes) {
        const { id } = leaseIdRequest.read(new ByteReader(bytes));
        unanswered++;
        requests.leaseKeepAlive(id, (outcome) => {
          unanswered--;
          if (!isRefusal(outcome)) {
            send(outcome);
          } else if (outcome.refused !== 'leaseNotFound') {
            call.finish(toGrpcStatus(outcome));
          } else {
            send({ revision: replica.mvcc.revision, id: id as LeaseId, ttlSeconds: 0 });
          }
          endIfDone();
        });
      },
      halfClosed() {
        ending = true;
        endIfDone();
      },
      closed: () => parts.watches.delete(lost),
    };
  };
}
