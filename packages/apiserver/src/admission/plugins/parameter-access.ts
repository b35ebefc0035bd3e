// Upstream: pkg/registry/admissionregistration/*/authz.go.
import {
  invalid,
  type ParamKind,
  type ParamRef,
  parseGroupVersion,
  resources,
  type ValidatingAdmissionPolicy,
  type ValidatingAdmissionPolicyBinding,
} from '@wherry/api';
import { forbidden, schemaOf } from '@wherry/kinds';
import {
  type AuthorizationAttributes,
  type Authorizer,
  type Decision,
  forResource,
  retryUntilWebhooksAnswer,
} from '../../auth/authorizer.ts';
import { groups, type UserInfo } from '../../auth/user.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { KindTable } from '../../resources/served-kind.ts';
import { type AdmissionAttributes, type AdmissionPlugin, objectName } from '../chain.ts';
import { ADMISSION_GROUP } from '../matching/admission-request.ts';

const paramKindSchema = schemaOf(resources.validatingadmissionpolicies).field('spec').field('paramKind');

export interface ParameterAccessDependencies {
  readonly reader: ObjectReader;
  readonly kinds: KindTable;
  readonly authorizer: Authorizer;
}

/** What a user must be able to read. A part that cannot be determined is `*`. */
type Target = Pick<AuthorizationAttributes, 'group' | 'version' | 'resource'>;

const anyResource: Target = { group: '*', version: '*', resource: '*' };

/**
 * A policy can quote its parameters in a message. So the author of a policy must be able to read all objects of its
 * paramKind, and the author of a binding those of its paramRef.
 */
export function parameterAccess(dependencies: ParameterAccessDependencies): AdmissionPlugin {
  return {
    name: 'ParameterAccess',
    resources: [
      `${ADMISSION_GROUP}/validatingadmissionpolicies`,
      `${ADMISSION_GROUP}/validatingadmissionpolicybindings`,
      `${ADMISSION_GROUP}/mutatingadmissionpolicies`,
      `${ADMISSION_GROUP}/mutatingadmissionpolicybindings`,
    ],
    async validate(attributes) {
      const { operation, user, storedKind } = attributes;
      if (operation === 'DELETE' || user.groups.includes(groups.masters)) {
        return;
      }
      const isBinding = storedKind.resource.endsWith('bindings');
      const problem = isBinding
        ? await bindingProblem(attributes, dependencies)
        : await policyProblem(attributes, dependencies);
      if (problem === undefined) {
        return;
      }
      const path = isBinding ? 'spec.paramRef' : 'spec.paramKind';
      throw invalid(storedKind, objectName(attributes), [forbidden(path, problem)]);
    },
  };
}

async function policyProblem(
  { user, object, old }: AdmissionAttributes,
  { kinds, authorizer }: ParameterAccessDependencies,
): Promise<string | undefined> {
  const paramKind = (object as ValidatingAdmissionPolicy).spec?.paramKind;
  const oldParamKind = (old as ValidatingAdmissionPolicy | undefined)?.spec?.paramKind;
  if (paramKind === undefined || paramKindSchema.equal(paramKind, oldParamKind)) {
    return undefined;
  }
  const check = forResource(user, 'get', { ...targetOf(paramKind, kinds), namespace: '*', name: '*' });
  const decision = await decide(check, authorizer);
  if (decision.kind === 'allow') {
    return undefined;
  }
  const kind = `kind=${paramKind.kind}, apiVersion=${paramKind.apiVersion}`;
  return (
    decision.error ??
    `user ${userText(user)} must have "get" permission on all objects of the referenced paramKind (${kind})`
  );
}

/** As upstream, every update of a binding is checked, also one that leaves its paramRef as it is. */
async function bindingProblem(
  { user, object, storedKind }: AdmissionAttributes,
  { reader, kinds, authorizer }: ParameterAccessDependencies,
): Promise<string | undefined> {
  const { paramRef, policyName = '' } = (object as ValidatingAdmissionPolicyBinding).spec ?? {};
  if (paramRef === undefined) {
    return undefined;
  }
  const isValidating = storedKind.resource === 'validatingadmissionpolicybindings';
  const policy = isValidating
    ? await reader.readFresh(resources.validatingadmissionpolicies, '', policyName)
    : await reader.readFresh(resources.mutatingadmissionpolicies, '', policyName);
  const paramKind = policy?.spec?.paramKind;
  const target = paramKind === undefined ? anyResource : targetOf(paramKind, kinds);
  const check = readOf(paramRef, target, user);
  const decision = await decide(check, authorizer);
  if (decision.kind === 'allow') {
    return undefined;
  }
  if (decision.error !== undefined) {
    return `failed to authorize request: ${decision.error}`;
  }
  const lacks = `user ${userText(user)} does not have "${check.verb}" permission`;
  const lacksAll = `to determine minimum required permissions and ${lacks} for all groups, versions and resources`;
  if (policy === undefined) {
    return `unable to get policy ${policyName} ${lacksAll}`;
  }
  if (paramKind !== undefined && target.resource === '*') {
    return `unable to resolve paramKind &{${paramKind.apiVersion} ${paramKind.kind}} ${lacksAll}`;
  }
  // Upstream's message for a mutating binding has the user and the verb in each other's place.
  const refusal = isValidating ? lacks : `user ${check.verb} does not have "${userText(user)}" permission`;
  return `${refusal} on the object referenced by paramRef`;
}

/** Without a namespace, a paramRef reads in the namespace of each request, and so in all of them. */
function readOf({ name = '', namespace = '' }: ParamRef, target: Target, user: UserInfo): AuthorizationAttributes {
  return forResource(user, name === '' ? 'list' : 'get', { ...target, namespace, name });
}

function targetOf({ apiVersion = '', kind = '' }: ParamKind, kinds: KindTable): Target {
  const { group, version } = parseGroupVersion(apiVersion) ?? anyResource;
  const served = kinds.ofKind(apiVersion, kind);
  return { group, version, resource: served?.resource.resource ?? '*' };
}

async function decide(check: AuthorizationAttributes, authorizer: Authorizer): Promise<Decision> {
  return await retryUntilWebhooksAnswer(authorizer, () => authorizer.authorize(check));
}

/** The user as Go prints it in upstream's messages. */
function userText({ name, uid, groups: memberOf, extra }: UserInfo): string {
  const extras = Object.keys(extra)
    .sort()
    .map((key) => `${key}:[${extra[key]?.join(' ')}]`);
  return `&{${name} ${uid} [${memberOf.join(' ')}] map[${extras.join(' ')}]}`;
}
