// Upstream: plugin/pkg/admission/noderestriction/admission.go, admitServiceAccount.
import { claimNameOf, notFound, type Pod, quote, resources, type TokenRequest, type Volume } from '@wherry/api';
import { type Authorizer, forResource, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionAttributes } from '../chain.ts';

type Read = ObjectReader['read'];

/**
 * The reason why a kubelet may not get the token, if any. The token must be bound to a pod on its node that uses this
 * audience.
 * @throws StatusError NotFound when the pod does not exist
 */
export function tokenProblem(
  attributes: AdmissionAttributes,
  node: string,
  reader: ObjectReader,
  authorizer: Authorizer,
): string | undefined | Promise<string | undefined> {
  if (attributes.subresource !== 'token' || attributes.operation !== 'CREATE') {
    return undefined;
  }
  const { spec } = attributes.object as TokenRequest;
  const { apiVersion, kind, name = '', uid = '' } = spec.boundObjectRef ?? {};
  if (apiVersion !== 'v1' || kind !== 'Pod' || name === '') {
    return 'node requested token not bound to a pod';
  }
  if (uid === '') {
    return 'node requested token with a pod binding without a uid';
  }
  const pod = reader.read(resources.pods, attributes.namespace, name);
  if (pod === undefined) {
    throw notFound({ group: '', resource: 'pod' }, name);
  }
  if (uid !== pod.metadata?.uid) {
    return `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  }
  if (pod.spec?.nodeName !== node) {
    return 'node requested token bound to a pod scheduled on a different node';
  }
  return retryUntilWebhooksAnswer(authorizer, () =>
    audienceProblem(attributes, spec.audiences ?? [], pod, reader, authorizer),
  );
}

function audienceProblem(
  { user, namespace, name }: AdmissionAttributes,
  audiences: readonly string[],
  pod: Pod,
  reader: ObjectReader,
  authorizer: Authorizer,
): string | undefined {
  if (audiences.length > 1) {
    return 'node may only request 0 or 1 audiences';
  }
  const [audience = ''] = audiences;
  const missing = new Set<string>();
  const read: Read = (resource, inNamespace, named) => {
    const found = reader.read(resource, inNamespace, named);
    if (found === undefined) {
      missing.add(notFound({ group: resource.group, resource: resource.kind.toLowerCase() }, named).message);
    }
    return found;
  };
  if ((pod.spec?.volumes ?? []).some((volume) => wantsToken(volume, pod, audience, read))) {
    return undefined;
  }
  if (missing.size > 0) {
    const reasons = [...missing].join(', ');
    return `error validating audience ${quote(audience)}: ${missing.size > 1 ? `[${reasons}]` : reasons}`;
  }
  // Audiences that no volume needs, such as those of image credential providers, must be allowed by RBAC.
  const target = { version: 'v1', resource: audience, namespace, name };
  return authorizer.authorize(forResource(user, 'request-serviceaccounts-token-audience', target)).kind === 'allow'
    ? undefined
    : `${user.name} is not authorized to request tokens for audience ${quote(audience)}`;
}

function wantsToken(volume: Volume, pod: Pod, audience: string, read: Read): boolean {
  const isProjected = (volume.projected?.sources ?? []).some(
    ({ serviceAccountToken }) => serviceAccountToken !== undefined && (serviceAccountToken.audience ?? '') === audience,
  );
  return isProjected || driverWantsToken(volume.csi?.driver ?? claimedDriver(volume, pod, read), audience, read);
}

function driverWantsToken(driver: string | undefined, audience: string, read: Read): boolean {
  const requests = driver === undefined ? [] : read(resources.csidrivers, '', driver)?.spec.tokenRequests;
  return (requests ?? []).some((request) => request.audience === audience);
}

function claimedDriver(volume: Volume, pod: Pod, read: Read): string | undefined {
  const claimName = claimNameOf(pod, volume);
  if (claimName === undefined) {
    return undefined;
  }
  const claim = read(resources.persistentvolumeclaims, pod.metadata?.namespace ?? '', claimName);
  return claim && read(resources.persistentvolumes, '', claim.spec?.volumeName ?? '')?.spec?.csi?.driver;
}
