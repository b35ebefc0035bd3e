// Reduces a pod to the fields that a hollow node needs. Pods of one template share their identical parts in memory.
import type { Container, ObjectMeta, Pod, PodSpec } from '@wherry/api';

/** Distinct parts that are interned; a cluster has far fewer templates. The oldest is dropped first. */
const partsMax = 4_096;

class Interner {
  readonly #parts = new Map<string, object>();

  /** Returns an equal part that was seen before, or else `part`. */
  get<T extends object>(part: T): T {
    const key = JSON.stringify(part);
    const known = this.#parts.get(key);
    // Equal JSON implies the same type.
    if (known !== undefined) return known as T;
    this.#parts.set(key, part);
    const oldest = this.#parts.keys().next().value;
    if (this.#parts.size > partsMax && oldest !== undefined) this.#parts.delete(oldest);
    return part;
  }
}

/** Drops the fields that only a real process would use. */
function withoutProcessFields({
  volumeMounts: _,
  env: __,
  envFrom: ___,
  command: ____,
  args: _____,
  ...container
}: Container) {
  return container;
}

function projectMetadata(metadata: ObjectMeta, interner: Interner): ObjectMeta {
  const { name, namespace, uid, resourceVersion, generation, labels, annotations } = metadata;
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  return {
    ...(name !== undefined && { name }),
    ...(namespace !== undefined && { namespace }),
    ...(uid !== undefined && { uid }),
    ...(resourceVersion !== undefined && { resourceVersion }),
    ...(generation !== undefined && { generation }),
    ...(labels !== undefined && { labels: interner.get(labels) }),
    ...(annotations !== undefined && { annotations: interner.get(annotations) }),
    ...(deletionTimestamp !== undefined && { deletionTimestamp }),
    ...(deletionGracePeriodSeconds !== undefined && { deletionGracePeriodSeconds }),
  };
}

function projectSpec(spec: PodSpec): Omit<PodSpec, 'nodeName'> {
  const { restartPolicy, terminationGracePeriodSeconds, activeDeadlineSeconds, hostNetwork, readinessGates } = spec;
  const { containers, initContainers, overhead } = spec;
  return {
    containers: containers.map(withoutProcessFields),
    ...(initContainers !== undefined && { initContainers: initContainers.map(withoutProcessFields) }),
    ...(restartPolicy !== undefined && { restartPolicy }),
    ...(terminationGracePeriodSeconds !== undefined && { terminationGracePeriodSeconds }),
    ...(activeDeadlineSeconds !== undefined && { activeDeadlineSeconds }),
    ...(hostNetwork !== undefined && { hostNetwork }),
    ...(readinessGates !== undefined && { readinessGates }),
    ...(overhead !== undefined && { overhead }),
  };
}

/** @param isOurs whether this process simulates the node; pods of other nodes are reduced to their identity */
export function podProjection(isOurs: (nodeName: string) => boolean): (pod: Pod) => Pod {
  const interner = new Interner();
  return ({ metadata = {}, spec, status }) => {
    const nodeName = spec?.nodeName ?? '';
    if (spec === undefined || !isOurs(nodeName)) {
      const { name = '', namespace = '', uid = '', resourceVersion = '' } = metadata;
      return { metadata: { name, namespace, uid, resourceVersion } };
    }
    const template = interner.get(projectSpec(spec));
    return {
      metadata: projectMetadata(metadata, interner),
      spec: { ...template, nodeName },
      ...(status && { status }),
    };
  };
}
