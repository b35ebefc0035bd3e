import type { ApiObject, Container, LabelSelector, Node, Pod, PodSpec, Service, Volume } from '@wherry/api';
import { withEffectiveResources } from '@wherry/api';
import { omit, pick, withoutUndefined } from '@wherry/formats';

/** Keeps only the fields that scheduling reads: pods take most of this process's memory. */
export function projectPod(pod: Pod): Pod {
  const { metadata, spec, status } = withEffectiveResources(pod);
  const keptMetadata = omit(metadata ?? {}, 'annotations', 'generateName');
  if (spec === undefined) {
    return { ...pod, metadata: keptMetadata };
  }
  return {
    metadata: keptMetadata,
    spec: withoutUndefined({
      containers: spec.containers.map(projectContainer),
      nodeName: spec.nodeName,
      schedulerName: spec.schedulerName,
      tolerations: spec.tolerations,
      priority: spec.priority,
      preemptionPolicy: spec.preemptionPolicy,
      initContainers: spec.initContainers?.map(projectContainer),
      volumes: projectVolumes(spec.volumes),
      nodeSelector: spec.nodeSelector,
      affinity: spec.affinity,
      topologySpreadConstraints: spec.topologySpreadConstraints,
      schedulingGates: spec.schedulingGates,
      resources: spec.resources,
      overhead: spec.overhead,
      resourceClaims: spec.resourceClaims,
    }),
    status: pick(status ?? {}, 'phase', 'conditions', 'nominatedNodeName', 'startTime', 'resourceClaimStatuses'),
  };
}

/** Only volumes with a claim or an image affect scheduling. */
function projectVolumes(volumes: readonly Volume[] = []): PodSpec['volumes'] {
  const claimed = volumes.flatMap(({ name, persistentVolumeClaim, ephemeral, image }): Volume[] => {
    if (image !== undefined) {
      return [{ name, image }];
    }
    if (persistentVolumeClaim !== undefined) {
      return [{ name, persistentVolumeClaim }];
    }
    return ephemeral === undefined ? [] : [{ name, ephemeral: {} }];
  });
  return claimed.length === 0 ? undefined : claimed;
}

function projectContainer(container: Container): Container {
  return pick(container, 'name', 'image', 'resources', 'ports', 'restartPolicy', 'restartPolicyRules');
}

export function projectNode(node: Node): Node {
  const metadata = omit(node.metadata ?? {}, 'annotations');
  return {
    metadata,
    ...pick(node, 'spec'),
    status: pick(node.status ?? {}, 'allocatable', 'images', 'declaredFeatures'),
  };
}

export function projectService(service: Service): Service {
  return { ...pick(service, 'metadata'), spec: pick(service.spec ?? {}, 'selector') };
}

/** The selector of a ReplicaSet, StatefulSet or ReplicationController. */
export interface Workload extends ApiObject {
  readonly spec?: { readonly selector?: LabelSelector | Readonly<Record<string, string>> };
}

/** Drops template and status. */
export function projectWorkload<T extends Workload>(object: T): T {
  const selector = object.spec?.selector;
  return { metadata: object.metadata, spec: selector === undefined ? {} : { selector } } as T;
}
