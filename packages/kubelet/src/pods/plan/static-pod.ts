// Builds static pods from manifests, and their mirror pods.
// Upstream: pkg/kubelet/config/common.go, applyDefaults.
import { applyDefaults, type BoundPod, fieldErrorText, type Node, type Pod } from '@wherry/api';
import { fnv1a64, type Json, rfc3339 } from '@wherry/formats';
import { staticPodErrors } from '@wherry/kinds/static-pod';
import {
  CONFIG_HASH_ANNOTATION,
  CONFIG_MIRROR_ANNOTATION,
  CONFIG_SEEN_ANNOTATION,
  CONFIG_SOURCE_ANNOTATION,
} from '../../podspec/pod-kind.ts';
import { referencedResource } from './api-references.ts';
import { decodePod } from './pod-manifest.ts';

export interface ManifestOrigin {
  /** A path, or with `isUrl` a URL. */
  readonly file: string;
  readonly isUrl?: boolean;
  readonly nodeName: string;
  readonly nowMs: number;
}

/**
 * The static pod for a manifest on this node. A changed manifest gives a new UID.
 * @throws Error with upstream's message when it is not a valid Pod
 */
export function staticPod(document: Json, origin: ManifestOrigin): BoundPod {
  const manifest = decodePod(document, origin.file);
  if (!manifest.metadata?.name) {
    throw new Error('invalid pod: name is needed for the pod');
  }
  const text = `${origin.nodeName} ${origin.file} ${JSON.stringify(document)}`;
  const pod = withDefaults(manifest, manifest.metadata.uid ?? fnv1a64(text) + fnv1a64(`again ${text}`), origin);
  const errors = staticPodErrors(pod);
  if (errors.length > 0) {
    throw new Error(`invalid pod: [${errors.map(fieldErrorText).join(' ')}]`);
  }
  const resource = referencedResource(pod);
  if (resource !== undefined) {
    throw new Error(`static pods may not reference ${resource}`);
  }
  return pod;
}

function withDefaults(manifest: Pod, uid: string, { nodeName, nowMs, isUrl }: ManifestOrigin): BoundPod {
  const { name, namespace, annotations, creationTimestamp: _made, ...metadata } = manifest.metadata ?? {};
  const anyTaint = { operator: 'Exists', effect: 'NoExecute' };
  const otherTolerations = (manifest.spec?.tolerations ?? []).filter(
    ({ key, operator, effect }) => key || operator !== anyTaint.operator || effect !== anyTaint.effect,
  );
  return applyDefaults('', 'v1', 'Pod', {
    ...manifest,
    metadata: {
      ...metadata,
      name: `${name}-${nodeName}`,
      namespace: namespace ?? 'default',
      uid,
      annotations: {
        ...annotations,
        [CONFIG_HASH_ANNOTATION]: uid,
        [CONFIG_SEEN_ANNOTATION]: rfc3339(nowMs),
        [CONFIG_SOURCE_ANNOTATION]: isUrl ? 'http' : 'file',
      },
    },
    spec: {
      containers: [],
      ...manifest.spec,
      nodeName,
      // A static pod cannot be rescheduled, so it tolerates all NoExecute taints. Upstream leaves out those of a URL.
      ...(!isUrl && { tolerations: [...otherTolerations, anyTaint] }),
    },
    status: { phase: 'Pending' },
  });
}

/** The mirror pod of a static pod. The node owns it. */
export function mirrorOf(pod: BoundPod, node: Node): Pod {
  const { uid: _uid, resourceVersion: _version, ...metadata } = pod.metadata;
  const { name = '', uid = '' } = node.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      annotations: {
        ...metadata.annotations,
        [CONFIG_MIRROR_ANNOTATION]: metadata.annotations?.[CONFIG_HASH_ANNOTATION] ?? '',
      },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid, controller: true }],
    },
    ...(pod.spec !== undefined && { spec: pod.spec }),
  };
}

export function isMirrorOf(mirror: BoundPod, pod: BoundPod): boolean {
  return (
    mirror.metadata.annotations?.[CONFIG_MIRROR_ANNOTATION] === pod.metadata.annotations?.[CONFIG_HASH_ANNOTATION] &&
    mirror.metadata.deletionTimestamp === undefined
  );
}

/** A static pod with the status that its mirror shows. The mirror of an earlier manifest does not count. */
export function withMirror(pod: BoundPod, mirror: BoundPod | undefined): BoundPod {
  if (mirror === undefined || !isMirrorOf(mirror, pod)) {
    return pod;
  }
  const { resourceVersion } = mirror.metadata;
  return {
    ...pod,
    metadata: { ...pod.metadata, ...(resourceVersion !== undefined && { resourceVersion }) },
    ...(mirror.status !== undefined && { status: mirror.status }),
  };
}
