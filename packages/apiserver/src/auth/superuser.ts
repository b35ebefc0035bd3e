import type { AuthorizationAttributes, Authorizer, Decision } from './authorizer.ts';
import { groups } from './user.ts';

/** Allows system:masters everything, regardless of the RBAC objects. */
export const superuserAuthorizer: Authorizer = {
  authorize(attributes: AuthorizationAttributes): Decision {
    return attributes.user.groups.includes(groups.masters)
      ? { kind: 'allow', reason: '' }
      : { kind: 'noOpinion', reason: '' };
  },
};
