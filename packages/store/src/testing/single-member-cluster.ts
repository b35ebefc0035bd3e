import type { ServiceParts } from '../etcd/server/service-parts.ts';
import type { Refusal } from '../mvcc/refusal.ts';
import type { Requests } from '../service/requests.ts';

/** The cluster operations of a single member; those that need other members are refused. */
export function testCluster(requests: Requests): ServiceParts['cluster'] {
  const refused = async (): Promise<Refusal> => ({ refused: 'memberNotFound' });
  return {
    status: () => requests.status(),
    memberList: async () => [{ id: 1, name: 'one', peerUrls: [], clientUrls: [], isLearner: false }],
    memberAdd: refused,
    memberRemove: refused,
    memberUpdate: refused,
    memberPromote: refused,
    moveLeader: refused,
    alarm: async () => [],
  };
}
