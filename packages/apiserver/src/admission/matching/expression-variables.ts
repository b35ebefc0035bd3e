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
import { type Authorizer, forPath, forResource, selectedFields } from '../../auth/authorizer.ts';
import { serviceAccountGroups, serviceAccountUser, type UserInfo } from '../../auth/user.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { AdmissionRequest, TargetVersion } from './admission-request.ts';
import { optionsOf, requestFields } from './request-fields.ts';
import type { VersionedObject } from './versioned-object.ts';

/** The variables for one state of the object, built once per version. */
export class RequestVariables {
  readonly #request: AdmissionRequest;
  readonly #next: VersionedObject;
  readonly #old: VersionedObject;
  readonly #authorizer: Authorizer;
  readonly #byVersion = new Map<ServedKind, Promise<Variables>>();

  constructor(request: AdmissionRequest, next: VersionedObject, old: VersionedObject, authorizer: Authorizer) {
    this.#request = request;
    this.#next = next;
    this.#old = old;
    this.#authorizer = authorizer;
  }

  /** `object`, `oldObject`, `request` and `authorizer`. Match conditions get only these; policies add more. */
  in(target: TargetVersion): Promise<Variables> {
    let variables = this.#byVersion.get(target.served);
    if (variables === undefined) {
      variables = this.#build(target);
      this.#byVersion.set(target.served, variables);
    }
    return variables;
  }

  async #build(target: TargetVersion): Promise<Variables> {
    const { group, resource } = target.served.resource;
    const { subresource, namespace, name, attributes } = this.#request;
    const resourceAttributes = { group, resource, subresource, namespace, name };
    const { dryRun, user } = attributes;
    return {
      object: fromJson(await this.#next.object(target)),
      oldObject: fromJson(await this.#old.object(target)),
      request: fromJson({ ...requestFields(target, this.#request), dryRun, options: optionsOf(this.#request) }),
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
  const { serviceAccount, verb, path, fieldSelector, labelSelector: _labels, ...resourceAttributes } = check;
  const subject = serviceAccount === undefined ? user : accountOf(serviceAccount);
  const decision = authorizer.authorize(
    path === ''
      ? forResource(subject, verb, { ...resourceAttributes, fields: selectedFields(fieldSelector) })
      : forPath(subject, verb, path),
  );
  return { allowed: decision.kind === 'allow', reason: decision.reason, error: '' };
}

const accountOf = ({ namespace, name }: NonNullable<AuthorizationQuestion['serviceAccount']>): UserInfo => ({
  name: serviceAccountUser(namespace, name),
  uid: '',
  groups: serviceAccountGroups(namespace),
  extra: {},
});
