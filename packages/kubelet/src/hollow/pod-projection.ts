// Reduces a pod to the fields that a hollow node needs.
import type { BoundPod, Container, PodSpec, Stored } from '@wherry/api';
import { omit, withoutUndefined } from '@wherry/formats';

/** Drops the fields that only a real process would use. */
function withoutProcessFields(container: Container): Container {
  return omit(container, 'volumeMounts', 'env', 'envFrom', 'command', 'args');
}

function projectMetadata(metadata: BoundPod['metadata']): BoundPod['metadata'] {
  const { name, namespace, uid, resourceVersion, generation, labels, annotations } = metadata;
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  return withoutUndefined({
    name,
    namespace,
    uid,
    resourceVersion,
    generation,
    labels,
    annotations,
    deletionTimestamp,
    deletionGracePeriodSeconds,
  });
}

function projectSpec(spec: PodSpec): PodSpec {
  return withoutUndefined({
    containers: spec.containers.map(withoutProcessFields),
    nodeName: spec.nodeName,
    restartPolicy: spec.restartPolicy,
    terminationGracePeriodSeconds: spec.terminationGracePeriodSeconds,
    initContainers: spec.initContainers?.map(withoutProcessFields),
    overhead: spec.overhead,
    hostNetwork: spec.hostNetwork,
    activeDeadlineSeconds: spec.activeDeadlineSeconds,
    readinessGates: spec.readinessGates,
    resourceClaims: spec.resourceClaims,
  });
}

/** @param isOurs whether this process simulates the node; pods of other nodes are reduced to their identity */
export function podProjection(isOurs: (nodeName: string) => boolean): (pod: Stored<BoundPod>) => BoundPod {
  return ({ metadata, spec, status }) => {
    const nodeName = spec?.nodeName ?? '';
    if (spec === undefined || !isOurs(nodeName)) {
      const { name, namespace, uid, resourceVersion } = metadata;
      return { metadata: { name, namespace, uid, resourceVersion } };
    }
    return withoutUndefined({ metadata: projectMetadata(metadata), spec: projectSpec(spec), status });
  };
}
