import { NOBODY } from '../raft/types.ts';
import type { GrpcDoorParts } from './door.ts';
import { etcdMethods, type ServiceParts } from './services.ts';

/** etcd's request timeout. */
const REQUEST_MS_MAX = 7_000;

/** etcd's gRPC API for one member, shared by all connections. */
export interface EtcdApi extends GrpcDoorParts {
  /** Ends the calls that require a leader, so that their clients try another member. */
  leaderLost(): void;
}

export function createEtcdApi(
  parts: Omit<ServiceParts, 'facts' | 'watches'> & Pick<GrpcDoorParts, 'onRequest' | 'pages'>,
): EtcdApi {
  const { replica, clock, logger, onRequest, pages } = parts;
  const { clusterId, memberId } = replica.options;
  const watches: ServiceParts['watches'] = new Set();
  const facts = Object.assign(() => ({ clusterId, memberId, term: replica.raft.term }), {
    whenLed: (then: () => void) => replica.leaderOtherThan(NOBODY, REQUEST_MS_MAX, then),
  });
  const methods = etcdMethods({ ...parts, facts, watches });
  return {
    replica,
    methods,
    clock,
    logger,
    onRequest,
    pages,
    leaderLost() {
      for (const watch of [...watches]) watch.leaderLost();
    },
  };
}
