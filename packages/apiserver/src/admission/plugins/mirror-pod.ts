// Upstream: plugin/pkg/admission/noderestriction/admission.go, admitPodCreate.

import { configMapsOf, type Node, notFound, type Pod, quote, secretsOf, type Volume } from '@wherry/api';
import { MIRROR_ANNOTATION } from '../../auth/node-authorizer.ts';

/**
 * The reason why a kubelet may not create the pod, if any. It may create only mirror pods that are bound to its own
 * node and reference no API objects.
 * @throws StatusError NotFound when the Node does not exist yet
 */
export function checkMirrorPod(pod: Pod, node: string, nodeObject: Node | undefined): string | undefined {
  const quoted = quote(node);
  if (pod.metadata?.annotations?.[MIRROR_ANNOTATION] === undefined) {
    return `pod does not have ${quote(MIRROR_ANNOTATION)} annotation, node ${quoted} can only create mirror pods`;
  }
  if (pod.spec?.nodeName !== node) {
    return `node ${quoted} can only create pods with spec.nodeName set to itself`;
  }
  const reference = apiReference(pod);
  return (
    ownerProblem(pod, node, nodeObject) ??
    (reference === undefined ? undefined : `node ${quoted} can not create pods that reference ${reference}`)
  );
}

function ownerProblem(pod: Pod, node: string, nodeObject: Node | undefined): string | undefined {
  const quoted = quote(node);
  const [owner, ...others] = pod.metadata?.ownerReferences ?? [];
  if (others.length > 0) {
    return `node ${quoted} can only create pods with a single owner reference set to itself`;
  }
  if (owner === undefined || owner.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node) {
    return `node ${quoted} can only create pods with an owner reference set to itself`;
  }
  if (owner.controller !== true) {
    return `node ${quoted} can only create pods with a controller owner reference set to itself`;
  }
  if (owner.blockOwnerDeletion === true) {
    return `node ${quoted} must not set blockOwnerDeletion on an owner reference`;
  }
  const uid = nodeObject?.metadata?.uid;
  if (uid === undefined) {
    throw notFound({ group: '', resource: 'node' }, node);
  }
  return owner.uid === uid ? undefined : `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
}

/** The first resource that the pod references. A node must not gain read access to it by creating a pod. */
function apiReference(pod: Pod): string | undefined {
  const { serviceAccountName = '', resourceClaims = [], volumes = [] } = pod.spec ?? {};
  if (serviceAccountName !== '') {
    return 'serviceaccounts';
  }
  if (secretsOf(pod).size > 0) {
    return 'secrets';
  }
  if (configMapsOf(pod).size > 0) {
    return 'configmaps';
  }
  return resourceClaims.length > 0
    ? 'resourceclaims'
    : volumes.map(volumeReference).find((found) => found !== undefined);
}

function volumeReference({ csi, ephemeral, glusterfs, persistentVolumeClaim, projected }: Volume): string | undefined {
  const sources = projected?.sources ?? [];
  const found: readonly (readonly [boolean, string])[] = [
    [csi !== undefined, 'csidrivers (via CSI volumes)'],
    [glusterfs !== undefined, 'endpoints (via glusterFS volumes)'],
    [persistentVolumeClaim !== undefined, 'persistentvolumeclaims'],
    [ephemeral !== undefined, 'persistentvolumeclaims (via ephemeral volumes)'],
    [sources.some((source) => source.serviceAccountToken !== undefined), 'serviceaccounts (via projected volumes)'],
    [sources.some((source) => source.clusterTrustBundle !== undefined), 'clustertrustbundles'],
    [sources.some((source) => source.podCertificate !== undefined), 'podcertificates'],
  ];
  return found.find(([isUsed]) => isUsed)?.[1];
}
