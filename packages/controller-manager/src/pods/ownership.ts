// Upstream: pkg/controller/controller_ref_manager.go.
import {
  type ApiObject,
  compileLabelSelector,
  controllerOf,
  type LabelSelector,
  labelsMatch,
  type OwnerReference,
} from '@wherry/api';

/** A controller as its dependents refer to it. */
export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  /** An owner that is being deleted neither adopts nor releases. */
  readonly deleting: boolean;
}

/** The caller supplies apiVersion and kind, because cached objects do not carry them. */
export function ownerOf(apiVersion: string, kind: string, object: ApiObject): Owner {
  const { name = '', namespace = '', uid = '', deletionTimestamp } = object.metadata ?? {};
  return { apiVersion, kind, name, namespace, uid, deleting: deletionTimestamp !== undefined };
}

export interface Claim<T extends ApiObject> {
  /** Owned and matching the selector. */
  readonly owned: readonly T[];
  /** Matching orphans. They count as owned only once the cache shows the adoption. */
  readonly adopt: readonly T[];
  /** Owned, but no longer matching. */
  readonly release: readonly T[];
}

/** Sorts candidates into owned, to be adopted and to be released; objects of other controllers are ignored. */
export function claim<T extends ApiObject>(owner: Owner, selector: LabelSelector, candidates: Iterable<T>): Claim<T> {
  const result = { owned: [] as T[], adopt: [] as T[], release: [] as T[] };
  const filter = compileLabelSelector(selector);
  for (const object of candidates) {
    const meta = object.metadata;
    if (meta === undefined || (meta.namespace ?? '') !== owner.namespace) {
      continue;
    }
    const controller = controllerOf(meta);
    const matches = labelsMatch(filter, meta.labels);
    if (controller !== undefined) {
      if (controller.uid !== owner.uid) {
        continue;
      }
      if (matches) {
        result.owned.push(object);
      } else if (!owner.deleting) {
        result.release.push(object);
      }
    } else if (matches && !owner.deleting && meta.deletionTimestamp === undefined) {
      result.adopt.push(object);
    }
  }
  return result;
}

export function controllerReference({ apiVersion, kind, name, uid }: Owner): OwnerReference {
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

/** A strategic merge patch that makes `owner` the controller. The uid makes it fail on a re-created object. */
export function adoptionPatch(owner: Owner, uid: string, finalizers: readonly string[] = []): object {
  return {
    metadata: {
      ownerReferences: [controllerReference(owner)],
      uid,
      ...(finalizers.length > 0 && { finalizers }),
    },
  };
}

/** A strategic merge patch that removes the owner's reference, and finalizers, from the object with this uid. */
export function releasePatch(owner: Owner, uid: string, finalizers: readonly string[] = []): object {
  return {
    metadata: {
      uid,
      ownerReferences: [{ $patch: 'delete', uid: owner.uid }],
      ...(finalizers.length > 0 && { '$deleteFromPrimitiveList/finalizers': finalizers }),
    },
  };
}
