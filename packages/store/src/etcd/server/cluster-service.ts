import { isRefusal, type Refusal } from '../../mvcc/refusal.ts';
import type { MemberInfo } from '../../service/cluster-operations.ts';
import {
  type MembersResponse,
  memberAddRequest,
  memberAddResponse,
  memberIdRequest,
  memberListRequest,
  membersResponse,
  memberUpdateRequest,
} from '../protocol/codecs.ts';
import { type GrpcMethod, settle, unary } from './method.ts';
import type { ServiceParts } from './service-parts.ts';

export function clusterMethods(parts: ServiceParts): Readonly<Record<string, GrpcMethod>> {
  const { cluster, context, logger, replica } = parts;
  const answerOf = async (asked: Promise<readonly MemberInfo[] | Refusal>): Promise<MembersResponse | Refusal> => {
    const members = await asked;
    return isRefusal(members) ? members : { revision: replica.mvcc.revision, members };
  };
  return {
    MemberList: unary(context, memberListRequest, membersResponse, ({ linearizable }, answer) =>
      settle(answerOf(cluster.memberList(linearizable)), answer, logger),
    ),
    MemberAdd: unary(context, memberAddRequest, memberAddResponse, ({ peerUrls, isLearner }, answer) => {
      const add = async () => {
        const added = await cluster.memberAdd(peerUrls, isLearner);
        return isRefusal(added) ? added : { revision: replica.mvcc.revision, ...added };
      };
      return settle(add(), answer, logger);
    }),
    MemberRemove: unary(context, memberIdRequest, membersResponse, ({ id }, answer) =>
      settle(answerOf(cluster.memberRemove(id)), answer, logger),
    ),
    MemberUpdate: unary(context, memberUpdateRequest, membersResponse, ({ id, peerUrls }, answer) =>
      settle(answerOf(cluster.memberUpdate(id, peerUrls)), answer, logger),
    ),
    MemberPromote: unary(context, memberIdRequest, membersResponse, ({ id }, answer) =>
      settle(answerOf(cluster.memberPromote(id)), answer, logger),
    ),
  };
}
