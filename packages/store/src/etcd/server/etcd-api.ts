import { NO_MEMBER } from '../../raft/types.ts';
import { REQUEST_OVERHEAD_BYTES } from '../../schema/limits.ts';
import type { GrpcServerParts } from './grpc-server.ts';
import type { ServiceParts } from './service-parts.ts';
import { etcdMethods } from './services.ts';

/** etcd's request timeout. */
const REQUEST_MS_MAX = 7_000;

/** etcd's gRPC API for one member, shared by all connections. */
export interface EtcdApi extends GrpcServerParts {
  /** Ends the calls that require a leader, so that their clients try another member. */
  leaderLost(): void;
}

export function createEtcdApi(
  parts: Omit<ServiceParts, 'context' | 'watches'> & Pick<GrpcServerParts, 'onRequest' | 'calls' | 'pages'>,
): EtcdApi {
  const { replica, clock, logger, onRequest, calls, pages } = parts;
  const { clusterId, memberId } = replica.options;
  const watches: ServiceParts['watches'] = new Set();
  const context = Object.assign(() => ({ clusterId, memberId, term: replica.raft.term }), {
    onceLeaderKnown: (then: () => void) => replica.leaderOtherThan(NO_MEMBER, REQUEST_MS_MAX, then),
  });
  const methods = etcdMethods({ ...parts, context, watches });
  return {
    replica,
    methods,
    messageBytesMax: parts.requests.limits.bytesMax + REQUEST_OVERHEAD_BYTES,
    clock,
    logger,
    onRequest,
    calls,
    pages,
    leaderLost() {
      for (const watch of [...watches]) {
        watch.leaderLost();
      }
    },
  };
}
