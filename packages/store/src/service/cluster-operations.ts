import type { Refusal } from '../mvcc/refusal.ts';
import type { StatusResponse } from '../schema/messages.ts';

/** etcd's Member. */
export interface MemberInfo {
  readonly id: number;
  /** Empty until the member has started for the first time. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Empty until the member has started for the first time. */
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

export type AlarmKind = 'NOSPACE' | 'CORRUPT';

export interface Alarm {
  readonly memberId: number;
  readonly alarm: AlarmKind;
}

export type AlarmAction =
  | { readonly action: 'get' }
  /** A `memberId` of 0 means every member. */
  | { readonly action: 'activate' | 'deactivate'; readonly memberId: number; readonly alarm: AlarmKind };

/**
 * The operations of etcd's Cluster and Maintenance services, independent of the protocol. All but `moveLeader` work on
 * any member that has a leader.
 */
export interface ClusterOperations {
  status(): StatusResponse;
  /** @param linearizable false returns this member's local view, without ReadIndex */
  memberList(linearizable: boolean): Promise<readonly MemberInfo[] | Refusal>;
  /** Adds a member, which must then be started with the same peer URLs and --initial-cluster-state=existing. */
  memberAdd(
    peerUrls: readonly string[],
    isLearner: boolean,
  ): Promise<{ readonly member: MemberInfo; readonly members: readonly MemberInfo[] } | Refusal>;
  memberRemove(id: number): Promise<readonly MemberInfo[] | Refusal>;
  memberUpdate(id: number, peerUrls: readonly string[]): Promise<readonly MemberInfo[] | Refusal>;
  /** Makes a learner a voter. */
  memberPromote(id: number): Promise<readonly MemberInfo[] | Refusal>;
  /** Resolves once `id` is the leader. Only the leader accepts this. */
  moveLeader(id: number): Promise<Refusal | undefined>;
  /** Returns the active alarms for `get`, otherwise those that changed. */
  alarm(request: AlarmAction): Promise<readonly Alarm[] | Refusal>;
}
