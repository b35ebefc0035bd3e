// The permission on resourceclaims/status is not enough to change an allocation, or what a driver reports.
// Upstream: pkg/registry/resource/utils.go, AuthorizedForBinding, AuthorizedForDeviceStatus.
import { type FieldError, forbidden, forbiddenField, invalid, type ResourceClaim, resources } from '@wherry/api';
import { schemaOf } from '@wherry/kinds';
import {
  type AuthorizationAttributes,
  type Authorizer,
  forbiddenText,
  forResource,
  retryUntilWebhooksAnswer,
} from '../../auth/authorizer.ts';
import { parseServiceAccountUser, type UserInfo } from '../../auth/user.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../chain.ts';

type Status = NonNullable<ResourceClaim['status']>;

const statusSchema = schemaOf(resources.resourceclaims).field('status');
const claims = { group: 'resource.k8s.io', resource: 'resourceclaims' };

export function claimStatusAccess(authorizer: Authorizer): AdmissionPlugin {
  return {
    name: 'ClaimStatusAccess',
    resources: ['resource.k8s.io/resourceclaims'],
    validate(attributes) {
      if (attributes.subresource !== 'status') {
        return;
      }
      return retryUntilWebhooksAnswer(authorizer, () => {
        const errors = accessErrors(attributes, authorizer);
        if (errors.length > 0) {
          throw invalid(attributes.storedKind, attributes.name, errors);
        }
      });
    },
  };
}

function accessErrors(attributes: AdmissionAttributes, authorizer: Authorizer): readonly FieldError[] {
  const { user, namespace, context } = attributes;
  const verb = context?.info.verb ?? 'update';
  const next = (attributes.object as ResourceClaim).status ?? {};
  const old = (attributes.old as ResourceClaim).status ?? {};
  const errors: FieldError[] = [];
  if (!statusSchema.equal({ ...next, devices: [] }, { ...old, devices: [] })) {
    const refusal = refusalOf(authorizer, forResource(user, verb, { ...claims, subresource: 'binding' }));
    const rule = `changing status.allocation or status.reservedFor requires resource="resourceclaims/binding", verb="${verb}"`;
    if (refusal !== undefined) {
      errors.push(forbiddenField('status.allocation', `${rule} permission: ${refusal}`));
    }
  }
  if (next.allocation === undefined) {
    return errors;
  }
  const verbs = [...(runsOnAllocatedNode(user, next) ? [`associated-node:${verb}`] : []), `arbitrary-node:${verb}`];
  for (const name of changedDrivers(next, old)) {
    const target = { ...claims, subresource: 'driver', namespace, name };
    const refusals = verbs.map((each) => refusalOf(authorizer, forResource(user, each, target)));
    if (refusals.includes(undefined)) {
      continue;
    }
    const rule = `changing status.devices requires resource="resourceclaims/driver", verb="[${verbs.join(' ')}]"`;
    errors.push(forbiddenField('status.devices', `${rule} permission: ${refusals[0]}`));
  }
  return errors;
}

function refusalOf(authorizer: Authorizer, check: AuthorizationAttributes): string | undefined {
  const { kind, reason } = authorizer.authorize(check);
  return kind === 'allow' ? undefined : forbidden(check, check.name, forbiddenText(check, reason)).message;
}

/** The drivers are sorted by name. */
function changedDrivers({ devices: next = [] }: Status, { devices: old = [] }: Status): readonly string[] {
  const listSchema = statusSchema.field('devices');
  const lackingIn = (list: typeof next) => (device: (typeof next)[number]) =>
    !list.some((other) => listSchema.equal([device], [other]));
  const changed = [...next.filter(lackingIn(old)), ...old.filter(lackingIn(next))];
  return [...new Set(changed.map(({ driver }) => driver))].sort();
}

/** The user is a service account whose token is bound to the one node that the allocation names. */
function runsOnAllocatedNode(user: UserInfo, { allocation }: Status): boolean {
  const [node, ...otherNodes] = user.extra['authentication.kubernetes.io/node-name'] ?? [];
  if (node === undefined || otherNodes.length > 0 || parseServiceAccountUser(user.name) === undefined) {
    return false;
  }
  const onlyThatNode = {
    nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }],
  };
  return statusSchema.field('allocation').field('nodeSelector').equal(allocation?.nodeSelector, onlyThatNode);
}
