import type { MessageName } from './messages.ts';

/** Request and response types of etcd's methods, by the last two parts of their paths. */
export const methods = {
  'KV/Range': ['RangeRequest', 'RangeResponse'],
  'KV/Put': ['PutRequest', 'PutResponse'],
  'KV/DeleteRange': ['DeleteRangeRequest', 'DeleteRangeResponse'],
  'KV/Txn': ['TxnRequest', 'TxnResponse'],
  'KV/Compact': ['CompactionRequest', 'Answer'],
  'Watch/Watch': ['WatchRequest', 'WatchResponse'],
  'Lease/LeaseGrant': ['LeaseGrantRequest', 'LeaseGrantResponse'],
  'Lease/LeaseRevoke': ['LeaseIdRequest', 'Answer'],
  'Lease/LeaseKeepAlive': ['LeaseIdRequest', 'LeaseKeepAliveResponse'],
  'Lease/LeaseTimeToLive': ['LeaseTimeToLiveRequest', 'LeaseTimeToLiveResponse'],
  'Lease/LeaseLeases': ['Nothing', 'LeaseLeasesResponse'],
  'Cluster/MemberAdd': ['MemberAddRequest', 'MemberAddResponse'],
  'Cluster/MemberRemove': ['MemberIdRequest', 'MembersResponse'],
  'Cluster/MemberUpdate': ['MemberUpdateRequest', 'MembersResponse'],
  'Cluster/MemberList': ['Nothing', 'MembersResponse'],
  'Cluster/MemberPromote': ['MemberIdRequest', 'MembersResponse'],
  'Maintenance/Alarm': ['AlarmRequest', 'AlarmResponse'],
  'Maintenance/Status': ['Nothing', 'StatusResponse'],
  'Maintenance/Defragment': ['Nothing', 'Answer'],
  'Maintenance/Hash': ['Nothing', 'HashResponse'],
  'Maintenance/HashKV': ['CompactionRequest', 'HashResponse'],
  'Maintenance/Snapshot': ['Nothing', 'SnapshotResponse'],
  'Maintenance/MoveLeader': ['MemberIdRequest', 'Answer'],
  'Maintenance/Downgrade': ['DowngradeRequest', 'Answer'],
  'Auth/AuthEnable': ['Nothing', 'Answer'],
  'Auth/AuthDisable': ['Nothing', 'Answer'],
  'Auth/Authenticate': ['Nothing', 'Answer'],
  'Auth/UserAdd': ['Nothing', 'Answer'],
  'Auth/UserGet': ['Nothing', 'Answer'],
  'Auth/UserList': ['Nothing', 'Answer'],
  'Auth/UserDelete': ['Nothing', 'Answer'],
  'Auth/UserChangePassword': ['Nothing', 'Answer'],
  'Auth/UserGrantRole': ['Nothing', 'Answer'],
  'Auth/UserRevokeRole': ['Nothing', 'Answer'],
  'Auth/RoleAdd': ['Nothing', 'Answer'],
  'Auth/RoleGet': ['Nothing', 'Answer'],
  'Auth/RoleList': ['Nothing', 'Answer'],
  'Auth/RoleDelete': ['Nothing', 'Answer'],
  'Auth/RoleGrantPermission': ['Nothing', 'Answer'],
  'Auth/RoleRevokePermission': ['Nothing', 'Answer'],
} as const satisfies Readonly<Record<string, readonly [MessageName, MessageName]>>;

export type Method = keyof typeof methods;

export function pathOf(method: Method): string {
  return `/etcdserverpb.${method}`;
}
