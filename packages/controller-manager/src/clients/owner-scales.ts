// Upstream: pkg/controller/disruption/disruption.go, finders.
import {
  controllerOf,
  isNotFound,
  type OwnerReference,
  type Pod,
  qualified,
  type Resource,
  resources,
  type Scale,
  type Stored,
} from '@wherry/api';
import { messageOf } from '@wherry/formats';
import type { ControllerContext } from '../runtime/context.ts';
import { findScalable } from '../runtime/discovery.ts';

/** The desired replicas of a pod's controller. */
export interface OwnerScale {
  /** The controller's uid. */
  readonly owner: string;
  readonly replicas: number;
}

/** The desired replicas of a controller cannot be determined. */
export class UnknownScale extends Error {}

type Scaled = Stored & { readonly spec?: { readonly replicas?: number } };

/** Looks up the scale of pods' controllers: built-in kinds in the caches, others through the scale subresource. */
export class OwnerScales {
  readonly #context: ControllerContext;
  /** Custom resources that can be scaled, by apiVersion and kind. */
  readonly #scalable = new Map<string, Resource<Scale>>();

  constructor(context: ControllerContext) {
    this.#context = context;
  }

  /** @throws UnknownScale if a controller is gone, or its scale cannot be read */
  async of(pods: readonly Stored<Pod>[], signal: AbortSignal): Promise<(pod: Stored<Pod>) => OwnerScale | undefined> {
    const scales = new Map<string, OwnerScale>();
    for (const { metadata } of pods) {
      const owner = controllerOf(metadata);
      if (owner === undefined || scales.has(owner.uid)) {
        continue;
      }
      const scale = await this.#scaleOf(metadata.namespace ?? '', owner, signal);
      if (scale === undefined) {
        throw new UnknownScale(`found no controllers for pod "${metadata.name}"`);
      }
      scales.set(owner.uid, scale);
    }
    return (pod) => scales.get(controllerOf(pod.metadata)?.uid ?? '');
  }

  async #scaleOf(namespace: string, owner: OwnerReference, signal: AbortSignal): Promise<OwnerScale | undefined> {
    const { caches } = this.#context;
    const key = `${namespace}/${owner.name}`;
    switch (`${owner.apiVersion} ${owner.kind}`) {
      case 'apps/v1 ReplicaSet': {
        const set = caches.of(resources.replicasets).get(key);
        // A ReplicaSet that belongs to a Deployment uses the Deployment's scale.
        const parent = controllerOf(set?.metadata);
        const named = parent && caches.of(resources.deployments).get(`${namespace}/${parent.name}`);
        const deployment = named?.metadata.uid === parent?.uid ? named : undefined;
        return set?.metadata.uid === owner.uid ? scaleOf(deployment ?? set) : undefined;
      }
      case 'apps/v1 StatefulSet':
        return scaleIfSameUid(caches.of(resources.statefulsets).get(key), owner);
      case 'v1 ReplicationController':
        return scaleIfSameUid(caches.of(resources.replicationcontrollers).get(key), owner);
      default:
        return this.#fetchScale(namespace, owner, signal);
    }
  }

  async #fetchScale(namespace: string, owner: OwnerReference, signal: AbortSignal): Promise<OwnerScale | undefined> {
    const { client } = this.#context;
    const resource = await this.#resourceOf(owner, signal);
    const options = { namespace, subresource: 'scale', signal };
    const scale = await client.get(resource, owner.name, options).catch((error: unknown) => {
      // The owner's CustomResourceDefinition may have changed, so the next attempt asks discovery again.
      this.#scalable.delete(`${owner.apiVersion} ${owner.kind}`);
      if (isNotFound(error)) {
        return undefined;
      }
      throw signal.aborted ? error : new UnknownScale(messageOf(error));
    });
    return scaleIfSameUid(scale, owner);
  }

  async #resourceOf(owner: OwnerReference, signal: AbortSignal): Promise<Resource<Scale>> {
    const name = `${owner.apiVersion} ${owner.kind}`;
    const known = this.#scalable.get(name);
    if (known !== undefined) {
      return known;
    }
    const found = await findScalable(this.#context.client, owner, signal);
    if (found === undefined) {
      throw new UnknownScale(`no matches for kind "${owner.kind}" in version "${owner.apiVersion}"`);
    }
    if (!found.scales) {
      throw new UnknownScale(`${qualified(found)} does not implement the scale subresource`);
    }
    const resource = found as Resource as Resource<Scale>;
    this.#scalable.set(name, resource);
    return resource;
  }
}

/** Undefined if the object is gone or was re-created under the same name. */
function scaleIfSameUid(object: Scaled | undefined, owner: OwnerReference): OwnerScale | undefined {
  return object?.metadata.uid === owner.uid ? scaleOf(object) : undefined;
}

function scaleOf({ metadata, spec }: Scaled): OwnerScale {
  return { owner: metadata.uid, replicas: spec?.replicas ?? 1 };
}
