// Upstream: plugin/pkg/admission/gc/gc_admission.go.
import { forbidden, type OwnerReference, quote, type StatusError } from '@wherry/api';
import { metadataSchema } from '@wherry/kinds';
import { type Authorizer, type Decision, forResource, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import type { KindTable } from '../../resources/served-kind.ts';
import { type AdmissionAttributes, type AdmissionPlugin, displayName } from '../chain.ts';

/**
 * An owner reference lets the garbage collector delete an object, and `blockOwnerDeletion` delays the deletion of its
 * owner. This plugin lets only those users set them who could do the same directly.
 */
export function ownerReferencesPermissionEnforcement(kinds: KindTable, authorizer: Authorizer): AdmissionPlugin {
  return {
    name: 'OwnerReferencesPermissionEnforcement',
    async validate(attributes) {
      const { operation, storedKind, subresource } = attributes;
      const isPodStatus = storedKind.group === '' && storedKind.resource === 'pods' && subresource === 'status';
      if (operation === 'DELETE' || isPodStatus) {
        return;
      }
      const owners = attributes.object?.metadata?.ownerReferences ?? [];
      const oldOwners = operation === 'UPDATE' ? (attributes.old?.metadata?.ownerReferences ?? []) : [];
      if (metadataSchema.field('ownerReferences').equal(owners, oldOwners)) {
        return;
      }
      const blocked = owners.filter((owner) => blocks(owners, owner.uid) && !blocks(oldOwners, owner.uid));
      await retryUntilWebhooksAnswer(authorizer, () => {
        if (operation === 'UPDATE') {
          checkDelete(attributes, authorizer);
        }
        if (blocked.length > 0) {
          checkFinalize(attributes, blocked, kinds, authorizer);
        }
      });
    },
  };
}

function blocks(owners: readonly OwnerReference[], uid: string): boolean {
  return owners.some((owner) => owner.uid === uid && owner.blockOwnerDeletion === true);
}

function checkDelete(attributes: AdmissionAttributes, authorizer: Authorizer): void {
  const { user, storedKind, subresource, namespace, name } = attributes;
  const { group, version, resource } = attributes.context?.kind.resource ?? storedKind;
  const target = { group, version, resource, subresource, namespace, name };
  const decision = authorizer.authorize(forResource(user, 'delete', target));
  if (decision.kind !== 'allow') {
    throw deny(attributes, `cannot set an ownerRef on a resource you can't delete: ${decisionText(decision)}`);
  }
}

function checkFinalize(
  attributes: AdmissionAttributes,
  owners: readonly OwnerReference[],
  kinds: KindTable,
  authorizer: Authorizer,
): void {
  const { user } = attributes;
  const subresource = 'finalizers';
  // A user who may finalize everything can also name a kind that is not served yet.
  const anything = forResource(user, 'update', { group: '*', resource: '*', subresource, name: '*' });
  if (authorizer.authorize(anything).kind === 'allow') {
    return;
  }
  for (const { apiVersion, kind, name } of owners) {
    const served = kinds.ofKind(apiVersion, kind);
    if (served === undefined) {
      const cause = `no matches for kind ${quote(kind)} in version ${quote(apiVersion)}`;
      const text = `cannot find RESTMapping for APIVersion ${apiVersion} Kind ${kind}: ${cause}`;
      throw deny(attributes, `cannot set blockOwnerDeletion in this case because ${text}`);
    }
    const { group, version, resource, namespaced } = served.resource;
    const namespace = namespaced ? attributes.namespace : '';
    const target = { group, version, resource, subresource, namespace, name };
    const decision = authorizer.authorize(forResource(user, 'update', target));
    if (decision.kind !== 'allow') {
      const text = "if an ownerReference refers to a resource you can't set finalizers on";
      throw deny(attributes, `cannot set blockOwnerDeletion ${text}: ${decisionText(decision)}`);
    }
  }
}

function decisionText({ reason, error = '<nil>' }: Decision): string {
  return `${reason}, ${error}`;
}

function deny(attributes: AdmissionAttributes, text: string): StatusError {
  return forbidden(attributes.storedKind, displayName(attributes), text);
}
