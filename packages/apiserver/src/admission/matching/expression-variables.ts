// What expressions of policies and webhooks see of a request.
import { type ApiObject, type FieldRequirement, type Namespace, parseFieldSelector, SelectorError } from '@wherry/api';
import {
  type AuthorizationAnswer,
  type AuthorizationQuestion,
  authorizerVariables,
  fromJson,
  namespaceValue,
  type Variables,
} from '@wherry/cel';
import { type Authorizer, pathQuestion, resourceQuestion } from '../../auth/authorizer.ts';
import { serviceAccountGroups, serviceAccountUser, type UserInfo } from '../../auth/user.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { Asked, Telling } from './admission-request.ts';
import { optionsOf, requestFacts } from './request-fields.ts';
import type { Shown } from './versioned-object.ts';

/** What expressions see of a request, in one state of its object. Each version's variables are made once. */
export class RequestVariables {
  readonly #asked: Asked;
  readonly #next: Shown;
  readonly #old: Shown;
  readonly #authorizer: Authorizer;
  readonly #known = new Map<ServedKind, Promise<Variables>>();

  constructor(asked: Asked, next: Shown, old: Shown, authorizer: Authorizer) {
    this.#asked = asked;
    this.#next = next;
    this.#old = old;
    this.#authorizer = authorizer;
  }

  /** `object`, `oldObject`, `request` and `authorizer`. Conditions have no more; others add to it. */
  in(telling: Telling): Promise<Variables> {
    let variables = this.#known.get(telling.served);
    if (variables === undefined) {
      variables = this.#make(telling);
      this.#known.set(telling.served, variables);
    }
    return variables;
  }

  async #make(telling: Telling): Promise<Variables> {
    const { group, resource } = telling.served.resource;
    const { subresource, namespace, name, attributes } = this.#asked;
    const about = { group, resource, subresource, namespace, name };
    const { dryRun, user } = attributes;
    return {
      object: fromJson(await this.#next.object(telling)),
      oldObject: fromJson(await this.#old.object(telling)),
      request: fromJson({ ...requestFacts(telling, this.#asked), dryRun, options: optionsOf(this.#asked) }),
      namespaceObject: null,
      ...authorizerVariables((question) => answer(this.#authorizer, user, question), about),
    };
  }
}

export const parameterVariable = (parameter: ApiObject | undefined): Variables => ({
  params: fromJson(parameter ?? null),
});

export const namespaceVariable = (namespace: Namespace | undefined): Variables =>
  namespace === undefined ? {} : { namespaceObject: namespaceValue(namespace) };

function answer(authorizer: Authorizer, user: UserInfo, question: AuthorizationQuestion): AuthorizationAnswer {
  const { serviceAccount, verb, path, fieldSelector, labelSelector: _labels, ...about } = question;
  const who = serviceAccount === undefined ? user : accountOf(serviceAccount);
  const decision = authorizer.authorize(
    path === ''
      ? resourceQuestion(who, verb, { ...about, fields: fieldsOf(fieldSelector) })
      : pathQuestion(who, verb, path),
  );
  return { allowed: decision.kind === 'allow', reason: decision.reason, error: '' };
}

const accountOf = ({ namespace, name }: NonNullable<AuthorizationQuestion['serviceAccount']>): UserInfo => ({
  name: serviceAccountUser(namespace, name),
  uid: '',
  groups: serviceAccountGroups(namespace),
  extra: {},
});

/** A selector that nobody can read narrows nothing. */
function fieldsOf(selector: string): readonly FieldRequirement[] {
  try {
    return parseFieldSelector(selector);
  } catch (error) {
    if (error instanceof SelectorError) return [];
    throw error;
  }
}
