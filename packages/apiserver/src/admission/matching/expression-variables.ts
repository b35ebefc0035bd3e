// The CEL variables that policies and match conditions get for a request.

import type { ApiObject, Namespace } from '@wherry/api';
import {
  type AuthorizationAnswer,
  type AuthorizationQuestion,
  authorizerVariables,
  fromJson,
  namespaceValue,
  type Variables,
} from '@wherry/cel';
import { getOrInsert } from '@wherry/formats';
import { type Authorizer, forPath, forResource } from '../../auth/authorizer.ts';
import { serviceAccountGroups, serviceAccountUser, type UserInfo } from '../../auth/user.ts';
import { selectedFields } from '../../request/request-info.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { TargetVersion } from './admission-request.ts';
import { optionsOf, requestFields } from './request-fields.ts';
import type { Subject } from './versioned-object.ts';

/** The variables for one state of the object, built once per version. */
export class RequestVariables {
  readonly #subject: Subject;
  readonly #authorizer: Authorizer;
  readonly #byVersion = new Map<ServedKind, Promise<Variables>>();

  constructor(subject: Subject, authorizer: Authorizer) {
    this.#subject = subject;
    this.#authorizer = authorizer;
  }

  /** `object`, `oldObject`, `request` and `authorizer`. Match conditions get only these; policies add more. */
  in(target: TargetVersion): Promise<Variables> {
    return getOrInsert(this.#byVersion, target.served, () => this.#build(target));
  }

  async #build(target: TargetVersion): Promise<Variables> {
    const { group, resource } = target.served.resource;
    const { request, next, old } = this.#subject;
    const { subresource, namespace, name, attributes } = request;
    const resourceAttributes = { group, resource, subresource, namespace, name };
    const { dryRun, user } = attributes;
    return {
      object: fromJson(await next.object(target)),
      oldObject: fromJson(await old.object(target)),
      request: fromJson({ ...requestFields(target, request), dryRun, options: optionsOf(request) }),
      namespaceObject: null,
      ...authorizerVariables((check) => authorize(this.#authorizer, user, check), resourceAttributes),
    };
  }
}

export const parameterVariable = (parameter: ApiObject | undefined): Variables => ({
  params: fromJson(parameter ?? null),
});

export const namespaceVariable = (namespace: Namespace | undefined): Variables =>
  namespace === undefined ? {} : { namespaceObject: namespaceValue(namespace) };

function authorize(authorizer: Authorizer, user: UserInfo, check: AuthorizationQuestion): AuthorizationAnswer {
  const { serviceAccount, verb, path, fieldSelector, ...resourceAttributes } = check;
  const subject = serviceAccount === undefined ? user : accountOf(serviceAccount);
  const decision = authorizer.authorize(
    path === ''
      ? forResource(subject, verb, { ...resourceAttributes, fields: selectedFields(fieldSelector) })
      : forPath(subject, verb, path),
  );
  return { allowed: decision.kind === 'allow', reason: decision.reason, error: decision.error ?? '' };
}

const accountOf = ({ namespace, name }: NonNullable<AuthorizationQuestion['serviceAccount']>): UserInfo => ({
  name: serviceAccountUser(namespace, name),
  uid: '',
  groups: serviceAccountGroups(namespace),
  extra: {},
});
