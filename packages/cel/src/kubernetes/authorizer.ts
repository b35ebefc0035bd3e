// Upstream: k8s.io/apiserver/pkg/cel/library/authz.go.
import { dns1123LabelProblems, dns1123SubdomainProblems } from '@wherry/api';
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque, type Type } from '../types/type.ts';
import { Failure, OpaqueValue, type Value } from '../values/value.ts';

/** The attributes of an authorization check, for the request's user or a service account. Unset fields are ''. */
export interface AuthorizationQuestion {
  readonly serviceAccount: { readonly namespace: string; readonly name: string } | undefined;
  readonly verb: string;
  /** The path of a non-resource request; '' for a resource request. */
  readonly path: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly fieldSelector: string;
  readonly labelSelector: string;
}

export interface AuthorizationAnswer {
  readonly allowed: boolean;
  readonly reason: string;
  /** '' unless the authorizer failed. */
  readonly error: string;
}

/** Called only when an expression evaluates `check`. */
export type Authorize = (attributes: AuthorizationQuestion) => AuthorizationAnswer;

const EMPTY_ATTRIBUTES: AuthorizationQuestion = {
  serviceAccount: undefined,
  verb: '',
  path: '',
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
  fieldSelector: '',
  labelSelector: '',
};

const typeNamed = (name: string): Type => opaque(`kubernetes.authorization.${name}`);

class CheckValue extends OpaqueValue {
  readonly type: Type;
  readonly authorize: Authorize;
  readonly attributes: AuthorizationQuestion;

  constructor(name: string, authorize: Authorize, attributes: AuthorizationQuestion) {
    super();
    this.type = typeNamed(name);
    this.authorize = authorize;
    this.attributes = attributes;
  }

  /** The next value of the builder chain, with more attributes set. */
  with(name: string, more: Partial<AuthorizationQuestion>): CheckValue {
    return new CheckValue(name, this.authorize, { ...this.attributes, ...more });
  }
}

class DecisionValue extends OpaqueValue {
  readonly type = typeNamed('Decision');
  readonly decision: AuthorizationAnswer;

  constructor(decision: AuthorizationAnswer) {
    super();
    this.decision = decision;
  }
}

/** The types of the variables of `authorizerVariables`. */
export const AUTHORIZER_TYPES: Readonly<Record<string, Type>> = {
  authorizer: typeNamed('Authorizer'),
  'authorizer.requestResource': typeNamed('ResourceCheck'),
};

type RequestResource = Pick<AuthorizationQuestion, 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>;

/** The values of `authorizer` and `authorizer.requestResource`. */
export function authorizerVariables(
  authorize: Authorize,
  requestResource: RequestResource,
): Readonly<Record<string, Value>> {
  const authorizer = new CheckValue('Authorizer', authorize, EMPTY_ATTRIBUTES);
  return { authorizer, 'authorizer.requestResource': authorizer.with('ResourceCheck', requestResource) };
}

const check = ({ authorize, attributes }: CheckValue, verb: string): Value =>
  new DecisionValue(authorize({ ...attributes, verb }));
const notBlank = (value: string, name: string, next: () => Value): Value =>
  value.trim() === '' ? new Failure(`${name} must not be empty`) : next();

function serviceAccount(authorizer: CheckValue, namespace: string, name: string): Value {
  if (dns1123SubdomainProblems(name).length > 0) {
    return new Failure('Invalid service account name');
  }
  if (dns1123LabelProblems(namespace).length > 0) {
    return new Failure('Invalid service account namespace');
  }
  return authorizer.with('Authorizer', { serviceAccount: { namespace, name } });
}

/** The builder methods of a ResourceCheck. */
const RESOURCE_PARTS = ['subresource', 'namespace', 'name', 'fieldSelector', 'labelSelector'] as const;

/** Declared in every environment, even one without an `authorizer` variable. */
export const authorizerFunctions: readonly Overload[] = [
  ...declare({
    '(kubernetes.authorization.Authorizer).path(string): kubernetes.authorization.PathCheck': (
      authorizer: CheckValue,
      path: string,
    ) => notBlank(path, 'path', () => authorizer.with('PathCheck', { path })),
    '(kubernetes.authorization.Authorizer).group(string): kubernetes.authorization.GroupCheck': (
      authorizer: CheckValue,
      group: string,
    ) => authorizer.with('GroupCheck', { group }),
    '(kubernetes.authorization.Authorizer).serviceAccount(string, string): kubernetes.authorization.Authorizer':
      serviceAccount,
  }),
  ...RESOURCE_PARTS.flatMap((part) =>
    declare({
      [`(kubernetes.authorization.ResourceCheck).${part}(string): kubernetes.authorization.ResourceCheck`]: (
        resource: CheckValue,
        value: string,
      ) => resource.with('ResourceCheck', { [part]: value }),
    }),
  ),
  ...declare({
    '(kubernetes.authorization.GroupCheck).resource(string): kubernetes.authorization.ResourceCheck': (
      group: CheckValue,
      resource: string,
    ) => notBlank(resource, 'resource', () => group.with('ResourceCheck', { resource })),
    '(kubernetes.authorization.PathCheck).check(string): kubernetes.authorization.Decision': check,
    '(kubernetes.authorization.ResourceCheck).check(string): kubernetes.authorization.Decision': check,
    '(kubernetes.authorization.Decision).allowed(): bool': ({ decision }: DecisionValue) => decision.allowed,
    '(kubernetes.authorization.Decision).reason(): string': ({ decision }: DecisionValue) => decision.reason,
    '(kubernetes.authorization.Decision).errored(): bool': ({ decision }: DecisionValue) => decision.error !== '',
    '(kubernetes.authorization.Decision).error(): string': ({ decision }: DecisionValue) => decision.error,
  }),
];
