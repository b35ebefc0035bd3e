import type { StoreErrorKind } from '../../schema/errors.ts';
import { authStatus, type Empty, empty, nothing } from '../protocol/codecs.ts';
import { type GrpcMethod, unary } from './method.ts';
import type { ServiceParts } from './service-parts.ts';

const needingUsers: readonly string[] = [
  'AuthEnable',
  'UserAdd',
  'UserGet',
  'UserList',
  'UserDelete',
  'UserChangePassword',
  'UserGrantRole',
  'UserRevokeRole',
  'RoleAdd',
  'RoleGet',
  'RoleList',
  'RoleDelete',
  'RoleGrantPermission',
  'RoleRevokePermission',
];

/** This store authenticates by client certificate only. It reports that as an etcd whose authentication is off. */
export function authMethods({ replica, context }: ServiceParts): Readonly<Record<string, GrpcMethod>> {
  const revision = () => ({ revision: replica.mvcc.revision });
  const refusing = (kind: StoreErrorKind) =>
    unary<object, Empty>(context, nothing, empty, (_, answer) => answer({ refused: kind }));
  return {
    ...Object.fromEntries(needingUsers.map((name) => [name, refusing('noUsers')])),
    // After this error, a client that was given a password goes on without it.
    Authenticate: refusing('authNotEnabled'),
    AuthDisable: unary(context, nothing, empty, (_, answer) => answer(revision())),
    AuthStatus: unary(context, nothing, authStatus, (_, answer) => answer({ ...revision(), enabled: false })),
  };
}
