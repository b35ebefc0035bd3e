// Builds static pods from manifests, and their mirror pods.
// Upstream: pkg/kubelet/config/common.go, applyDefaults.
import { applyDefaults, type BoundPod, type Node, type Pod } from '@wherry/api';
import { fnv1a64, rfc3339 } from '@wherry/formats';
import {
  CONFIG_HASH_ANNOTATION,
  CONFIG_MIRROR_ANNOTATION,
  CONFIG_SEEN_ANNOTATION,
  CONFIG_SOURCE_ANNOTATION,
} from '../../podspec/pod-kind.ts';
import { referencedResource } from './api-references.ts';

export interface ManifestOrigin {
  readonly file: string;
  readonly nodeName: string;
  readonly nowMs: number;
}

function isPodManifest(value: unknown): value is Pod {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'Pod' && 'spec' in value;
}

/**
 * The static pod for a manifest on this node. A changed manifest gives a new UID.
 * @throws Error when it is not a valid Pod
 */
export function staticPod(manifest: unknown, { file, nodeName, nowMs }: ManifestOrigin): BoundPod {
  if (!isPodManifest(manifest)) throw new Error(`Cannot run ${file}: it holds no Pod`);
  const { name, namespace, uid: given, annotations, creationTimestamp: _made, ...metadata } = manifest.metadata ?? {};
  if (name === undefined) throw new Error(`Cannot run ${file}: its pod has no name`);
  const resource = referencedResource(manifest);
  if (resource !== undefined) throw new Error(`Cannot run ${file}: static pods may not reference ${resource}`);
  const text = `${nodeName} ${file} ${JSON.stringify(manifest)}`;
  const uid = given ?? fnv1a64(text) + fnv1a64(`again ${text}`);
  const anyTaint = { operator: 'Exists', effect: 'NoExecute' };
  const otherTolerations = (manifest.spec?.tolerations ?? []).filter(
    ({ key, operator, effect }) => key || operator !== anyTaint.operator || effect !== anyTaint.effect,
  );
  return applyDefaults('', 'v1', 'Pod', {
    ...manifest,
    metadata: {
      ...metadata,
      name: `${name}-${nodeName}`.toLowerCase(),
      namespace: namespace ?? 'default',
      uid,
      annotations: {
        ...annotations,
        [CONFIG_HASH_ANNOTATION]: uid,
        [CONFIG_SEEN_ANNOTATION]: rfc3339(nowMs),
        [CONFIG_SOURCE_ANNOTATION]: 'file',
      },
    },
    spec: {
      containers: [],
      ...manifest.spec,
      nodeName,
      // A static pod cannot be rescheduled, so it tolerates all NoExecute taints.
      tolerations: [...otherTolerations, anyTaint],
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

/** A static pod with the status that its mirror shows. */
export function withMirror(pod: BoundPod, mirror: BoundPod | undefined): BoundPod {
  if (mirror === undefined) return pod;
  const { resourceVersion } = mirror.metadata;
  return {
    ...pod,
    metadata: { ...pod.metadata, ...(resourceVersion !== undefined && { resourceVersion }) },
    ...(mirror.status !== undefined && { status: mirror.status }),
  };
}
