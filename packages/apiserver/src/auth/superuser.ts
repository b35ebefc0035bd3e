import type { NamedAuthorizer } from './authorizer.ts';
import { groups } from './user.ts';

/** Allows system:masters everything, regardless of the RBAC objects. */
export const superuserAuthorizer: NamedAuthorizer = {
  name: 'superuser',
  authorizer: {
    authorize: ({ user }) => ({ kind: user.groups.includes(groups.masters) ? 'allow' : 'noOpinion', reason: '' }),
  },
};
