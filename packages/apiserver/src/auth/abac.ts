// Upstream: pkg/auth/authorizer/abac/abac.go, and the conversions in pkg/apis/abac.
import type { PolicyRule } from '@wherry/api';
import { decodeFields, parseTypedFile, type Warn } from '@wherry/client';
import { explaining } from '@wherry/formats';
import type { AuthorizationAttributes, Authorizer } from './authorizer.ts';
import { groups, type UserInfo } from './user.ts';

/** One line of --authorization-policy-file. A missing string is the empty one, which is no wildcard. */
export interface AbacPolicy {
  readonly user?: string;
  readonly group?: string;
  readonly readonly?: boolean;
  readonly apiGroup?: string;
  readonly resource?: string;
  readonly namespace?: string;
  readonly nonResourcePath?: string;
}

const API_VERSION = 'abac.authorization.kubernetes.io/v1beta1';
const READ_VERBS = ['get', 'list', 'watch'];

const unversionedShape = {
  user: 'string',
  group: 'string',
  readonly: 'boolean',
  resource: 'string',
  namespace: 'string',
} as const;
const typeShape = { apiVersion: 'string', kind: 'string' } as const;
const shape = { ...typeShape, spec: { ...unversionedShape, apiGroup: 'string', nonResourcePath: 'string' } } as const;

/** @throws Error that names the line */
export function readAbacPolicies(text: string, path: string, warn: Warn): readonly AbacPolicy[] {
  return text.split('\n').flatMap((line, index) => {
    if (/^\s*(#|$)/.test(line)) {
      return [];
    }
    const warnOfLine: Warn = (problem) => warn(`line ${index + 1}: ${problem}`);
    const policy = explaining(`error reading policy file ${path}, line ${index + 1}`, () => policyOf(line, warnOfLine));
    // A wildcard does not include anonymous requests.
    return policy.user === '*' || policy.group === '*' ? { ...policy, user: '', group: groups.authenticated } : policy;
  });
}

function policyOf(line: string, warn: Warn): AbacPolicy {
  const document = parseTypedFile(line);
  const { fields, problems } = decodeFields(document, shape);
  const { apiVersion, kind, spec = {} } = fields;
  if (apiVersion === API_VERSION && kind === 'Policy') {
    for (const problem of problems) {
      warn(problem);
    }
    return spec;
  }
  if (apiVersion && kind) {
    throw new Error(`no kind "${kind}" is registered for version "${apiVersion}"`);
  }
  warn('it is an unversioned rule, in which a missing field matches everything');
  const old = decodeFields(document, unversionedShape).fields;
  return {
    ...old,
    ...(!old.user && !old.group && { group: groups.authenticated }),
    apiGroup: '*',
    resource: old.resource || '*',
    namespace: old.namespace || '*',
    nonResourcePath: old.resource || old.namespace ? '' : '*',
  };
}

export function abacAuthorizer(policies: readonly AbacPolicy[]): Authorizer {
  return {
    authorize(attributes) {
      const isAllowed = policies.some((policy) => isAbout(policy, attributes.user) && allows(policy, attributes));
      return isAllowed ? { kind: 'allow', reason: '' } : { kind: 'noOpinion', reason: 'No policy matched.' };
    },
    rulesFor(user, namespace) {
      const own = policies.filter((policy) => isAbout(policy, user) && matches(policy.namespace, namespace));
      return { rules: own.flatMap(rulesOf), incomplete: false, error: '' };
    },
  };
}

function isAbout({ user, group }: AbacPolicy, subject: UserInfo): boolean {
  if (!user && !group) {
    return false;
  }
  return (!user || user === subject.name) && (!group || subject.groups.includes(group));
}

function allows(policy: AbacPolicy, attributes: AuthorizationAttributes): boolean {
  if (policy.readonly && !READ_VERBS.includes(attributes.verb)) {
    return false;
  }
  if (attributes.isResourceRequest) {
    return (
      matches(policy.namespace, attributes.namespace) &&
      matches(policy.resource, attributes.resource) &&
      matches(policy.apiGroup, attributes.group)
    );
  }
  const { nonResourcePath: path = '' } = policy;
  return path.endsWith('*') ? attributes.path.startsWith(path.replace(/\*+$/, '')) : path === attributes.path;
}

function matches(pattern: string | undefined, value: string): boolean {
  return pattern === '*' || (pattern ?? '') === value;
}

function rulesOf({ readonly, apiGroup = '', resource, nonResourcePath }: AbacPolicy): readonly PolicyRule[] {
  const verbs = readonly ? READ_VERBS : ['*'];
  const rules: PolicyRule[] = [];
  if (resource) {
    rules.push({ verbs, apiGroups: [apiGroup], resources: [resource] });
  }
  if (nonResourcePath) {
    rules.push({ verbs, nonResourceURLs: [nonResourcePath] });
  }
  return rules;
}
