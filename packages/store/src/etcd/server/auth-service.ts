import type { StoreErrorKind } from '../../schema/errors.ts';
import { authStatus, type Empty, empty, named, nothing } from '../protocol/codecs.ts';
import { type GrpcMethod, unary } from './method.ts';
import type { ServiceParts } from './service-parts.ts';

/**
 * The errors that etcd returns with authentication disabled and no users or roles. This store authenticates by client
 * certificate only.
 */
const refused: Readonly<Record<string, StoreErrorKind>> = {
  AuthEnable: 'noRootUser',
  Authenticate: 'authNotEnabled',
  UserGet: 'userNotFound',
  UserDelete: 'userNotFound',
  UserChangePassword: 'userNotFound',
  UserGrantRole: 'userNotFound',
  UserRevokeRole: 'userNotFound',
  RoleGet: 'roleNotFound',
  RoleDelete: 'roleNotFound',
  RoleGrantPermission: 'roleNotFound',
  RoleRevokePermission: 'roleNotFound',
};

export function authMethods({ replica, context }: ServiceParts): Readonly<Record<string, GrpcMethod>> {
  const revision = () => ({ revision: replica.mvcc.revision });
  const refusing = (kind: StoreErrorKind) =>
    unary<object, Empty>(context, nothing, empty, (_, answer) => answer({ refused: kind }));
  /** etcd would store the user or role for later. Authentication can never be enabled here, so adding one fails. */
  const adding = (emptyNameError: StoreErrorKind) =>
    unary(context, named, empty, ({ name }, answer) =>
      answer({ refused: name === '' ? emptyNameError : 'authNotEnabled' }),
    );
  const none = unary(context, nothing, empty, (_, answer) => answer(revision()));
  return {
    ...Object.fromEntries(Object.entries(refused).map(([name, kind]) => [name, refusing(kind)])),
    UserAdd: adding('emptyUser'),
    RoleAdd: adding('emptyRole'),
    UserList: none,
    RoleList: none,
    // As in etcd, disabling succeeds when authentication is already off.
    AuthDisable: none,
    AuthStatus: unary(context, nothing, authStatus, (_, answer) => answer({ ...revision(), enabled: false })),
  };
}
