// Upstream: k8s.io/apiserver/pkg/authorization/authorizer/interfaces.go and
// k8s.io/apiserver/pkg/authorization/union/union.go.
import { type FieldRequirement, type PolicyRule, quote } from '@wherry/api';
import type { RequestInfo } from '../request/request-info.ts';
import type { UserInfo } from './user.ts';

/** The user, verb and target of an authorization check. */
export interface AuthorizationAttributes {
  readonly user: UserInfo;
  readonly verb: string;
  readonly isResourceRequest: boolean;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly path: string;
  /** The field selector of a list, watch or deletecollection; empty when absent or invalid. */
  readonly fields: readonly FieldRequirement[];
  /** Unparsed, since only webhooks use it. */
  readonly labelSelector?: string;
}

export interface Decision {
  readonly kind: 'allow' | 'deny' | 'noOpinion';
  readonly reason: string;
  /** Why a webhook gave no usable answer. */
  readonly error?: string;
}

export interface Authorizer {
  authorize(attributes: AuthorizationAttributes): Decision;
  /** The user's rules in a namespace ('' for cluster scope only), as far as this authorizer can list them. */
  rulesFor?(user: UserInfo, namespace: string): EffectiveRules;
  /** Only an authorizer with webhooks has this method. Callers use the function of this name. */
  retryUntilWebhooksAnswer?<T>(check: () => T): Promise<Awaited<T>>;
}

/**
 * Runs code that calls `authorize`, which is synchronous. If it needs an answer that a webhook has not given yet,
 * `authorize` throws; this function waits for the answer and calls `check` again from its start. So `check` must ask
 * before its first `await`, and change nothing until it has asked.
 */
export function retryUntilWebhooksAnswer<T>(authorizer: Authorizer, check: () => T): T | Promise<Awaited<T>> {
  return authorizer.retryUntilWebhooksAnswer === undefined ? check() : authorizer.retryUntilWebhooksAnswer(check);
}

export interface EffectiveRules {
  readonly rules: readonly PolicyRule[];
  /** The user has permissions that cannot be expressed as rules. */
  readonly incomplete: boolean;
  /** Why rules may be missing; '' when nothing went wrong. */
  readonly error: string;
}

export function attributesOf(user: UserInfo, info: RequestInfo): AuthorizationAttributes {
  return {
    user,
    verb: info.verb,
    isResourceRequest: info.isResourceRequest,
    group: info.group,
    version: info.version,
    resource: info.resource,
    subresource: info.subresource,
    namespace: info.namespace,
    name: info.name,
    path: info.path,
    fields: info.fields,
  };
}

type ResourceNames =
  'group' | 'version' | 'resource' | 'subresource' | 'namespace' | 'name' | 'fields' | 'labelSelector';

/** Attributes for a check on a resource that is not the request's own. Omitted fields are '', the version `*`. */
export function forResource(
  user: UserInfo,
  verb: string,
  target: Partial<Pick<AuthorizationAttributes, ResourceNames>>,
): AuthorizationAttributes {
  return { ...forPath(user, verb, ''), version: '*', isResourceRequest: true, ...target };
}

/** Attributes for a check on a non-resource path. */
export function forPath(user: UserInfo, verb: string, path: string): AuthorizationAttributes {
  return {
    user,
    verb,
    isResourceRequest: false,
    group: '',
    version: '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
    path,
    fields: [],
  };
}

/** Upstream's message for a 403. */
export function forbiddenText(attributes: AuthorizationAttributes, reason: string): string {
  const { user, verb } = attributes;
  const tail = reason === '' ? '' : `: ${reason}`;
  if (!attributes.isResourceRequest) {
    return `User ${quote(user.name)} cannot ${verb} path ${quote(attributes.path)}${tail}`;
  }
  const resource =
    attributes.subresource === '' ? attributes.resource : `${attributes.resource}/${attributes.subresource}`;
  const scope =
    attributes.namespace === '' ? 'at the cluster scope' : `in the namespace ${quote(attributes.namespace)}`;
  return `User ${quote(user.name)} cannot ${verb} resource ${quote(resource)} in API group ${quote(attributes.group)} ${scope}${tail}`;
}

export interface NamedAuthorizer {
  /** A mode in lower case, or the name of a webhook. */
  readonly name: string;
  readonly authorizer: Authorizer;
}

/** The first authorizer with an opinion decides. */
export class AuthorizerChain implements Authorizer {
  readonly #authorizers: readonly NamedAuthorizer[];

  constructor(authorizers: readonly NamedAuthorizer[]) {
    this.#authorizers = authorizers;
  }

  authorize(attributes: AuthorizationAttributes): Decision {
    const reasons: string[] = [];
    let errors: string[] | undefined;
    for (const { name, authorizer } of this.#authorizers) {
      const decision = authorizer.authorize(attributes);
      if (decision.kind !== 'noOpinion') {
        return decision;
      }
      if (decision.reason !== '') {
        reasons.push(`${name}: ${decision.reason}`);
      }
      if (decision.error !== undefined) {
        errors = [...(errors ?? []), decision.error];
      }
    }
    return { kind: 'noOpinion', reason: reasons.join('\n'), ...(errors && { error: aggregated(errors) }) };
  }

  rulesFor(user: UserInfo, namespace: string): EffectiveRules {
    const found = this.#authorizers.flatMap(({ authorizer }) => authorizer.rulesFor?.(user, namespace) ?? []);
    return {
      rules: found.flatMap(({ rules }) => rules),
      incomplete: found.some(({ incomplete }) => incomplete),
      error: aggregated(found.map(({ error }) => error)),
    };
  }
}

/** Formats several errors as upstream's Aggregate does: deduplicated, and in brackets if more than one remains. */
export function aggregated(texts: readonly string[]): string {
  const unique = [...new Set(texts)].filter((text) => text !== '');
  return unique.length < 2 ? (unique[0] ?? '') : `[${unique.join(', ')}]`;
}
