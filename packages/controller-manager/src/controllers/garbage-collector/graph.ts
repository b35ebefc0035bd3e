// Upstream: pkg/controller/garbagecollector/graph.go and graph_builder.go.
import type { ApiObject, OwnerReference, Resource } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';

export const FOREGROUND_FINALIZER = 'foregroundDeletion';
export const ORPHAN_FINALIZER = 'orphan';

/** Identifies an object, as an owner reference does, with its namespace. */
export interface ObjectIdentity {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

/** One object. `observed` is false for a virtual node: an owner known only from a reference to it. */
export interface GraphNode {
  readonly uid: string;
  identity: ObjectIdentity;
  resource: Resource | undefined;
  owners: readonly OwnerReference[];
  finalizers: readonly string[];
  resourceVersion: string | undefined;
  beingDeleted: boolean;
  observed: boolean;
  dependents: ReadonlySet<GraphNode>;
}

/** The uids to queue after a change of the graph. */
export interface Affected {
  /** Objects that may have to be deleted, or whose foreground deletion may continue. */
  readonly toDelete: ReadonlySet<string>;
  /** Owners whose dependents are to be orphaned. */
  readonly toOrphan: ReadonlySet<string>;
}

const UNAFFECTED: Affected = { toDelete: new Set(), toOrphan: new Set() };
/** Most objects share these: an empty Set of their own would take 160 bytes. */
const NO_DEPENDENTS: ReadonlySet<GraphNode> = new Set();
const NONE: readonly never[] = [];

export function waitsForDependents(node: GraphNode): boolean {
  return node.beingDeleted && node.finalizers.includes(FOREGROUND_FINALIZER);
}

function orphansDependents(node: GraphNode): boolean {
  return node.beingDeleted && node.finalizers.includes(ORPHAN_FINALIZER);
}

/** The ownership graph of all objects, by uid. Watch events update it; it makes no decisions. */
export class OwnerGraph {
  readonly #nodes = new Map<string, GraphNode>();

  get size(): number {
    return this.#nodes.size;
  }

  get(uid: string): GraphNode | undefined {
    return this.#nodes.get(uid);
  }

  /** Adds or updates an observed object. */
  upsert(resource: Resource, object: ApiObject): Affected {
    const { uid = '', name = '', namespace = '', ownerReferences = NONE, finalizers = NONE } = object.metadata ?? {};
    const known = this.#nodes.get(uid);
    if (known?.resource === resource && this.#isUnchanged(known, object)) {
      known.resourceVersion = object.metadata?.resourceVersion;
      return UNAFFECTED;
    }
    const toDelete = new Set<string>();
    const toOrphan = new Set<string>();
    const before =
      known?.observed === true ? { waits: waitsForDependents(known), orphans: orphansDependents(known) } : undefined;
    const apiVersion = resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;
    const identity: ObjectIdentity = { apiVersion, kind: resource.kind, namespace, name, uid };
    const node: GraphNode = known ?? virtualNode(identity);
    if (known !== undefined && !known.observed) {
      this.#queueInvalidReferences(known, identity, toDelete);
    }
    const oldOwners = node.owners;
    Object.assign(node, {
      identity,
      resource,
      owners: ownerReferences,
      finalizers,
      resourceVersion: object.metadata?.resourceVersion,
      beingDeleted: object.metadata?.deletionTimestamp !== undefined,
      observed: true,
    });
    this.#nodes.set(uid, node);
    this.#relink(node, oldOwners, toDelete);
    if (waitsForDependents(node) && before?.waits !== true) {
      toDelete.add(uid);
      for (const dependent of node.dependents) {
        toDelete.add(dependent.uid);
      }
    }
    if (orphansDependents(node) && before?.orphans !== true) {
      toOrphan.add(uid);
    }
    return { toDelete, toOrphan };
  }

  /** Most updates change nothing that the graph holds, and need no link to be restored. */
  #isUnchanged(node: GraphNode, { metadata }: ApiObject): boolean {
    return (
      node.beingDeleted === (metadata?.deletionTimestamp !== undefined) &&
      jsonEqual(node.finalizers, metadata?.finalizers ?? NONE) &&
      jsonEqual(node.owners, metadata?.ownerReferences ?? NONE) &&
      node.owners.every(({ uid }) => this.#nodes.get(uid)?.dependents.has(node))
    );
  }

  /** Removes a deleted object, or a virtual node that proved absent. */
  remove(uid: string): Affected {
    const toDelete = new Set<string>();
    const node = this.#nodes.get(uid);
    if (node === undefined) {
      return { toDelete, toOrphan: new Set() };
    }
    this.#nodes.delete(uid);
    for (const owner of node.owners) {
      this.#unlink(node, owner, toDelete);
    }
    for (const dependent of node.dependents) {
      toDelete.add(dependent.uid);
    }
    // Dependents still refer to the uid. Keep their links in case the object is observed after all.
    if (node.dependents.size > 0) {
      this.#keepVirtualNode(node);
    }
    return { toDelete, toOrphan: new Set() };
  }

  /** Leaves a virtual node, so that the dependents can still be found by the owner's uid. */
  #keepVirtualNode(node: GraphNode): void {
    const virtual = virtualNode(node.identity);
    for (const dependent of node.dependents) {
      dependentsOf(virtual).add(dependent);
    }
    this.#nodes.set(node.uid, virtual);
  }

  /** Queues the dependents whose reference does not match the object observed under its uid. */
  #queueInvalidReferences(virtual: GraphNode, actual: ObjectIdentity, toDelete: Set<string>): void {
    for (const dependent of virtual.dependents) {
      const reference = dependent.owners.find((owner) => owner.uid === virtual.uid);
      if (reference !== undefined && !pointsAt(reference, dependent, actual)) {
        toDelete.add(dependent.uid);
      }
    }
  }

  #relink(node: GraphNode, oldOwners: readonly OwnerReference[], toDelete: Set<string>): void {
    const wanted = new Set(node.owners.map((owner) => owner.uid));
    for (const old of oldOwners) {
      if (!wanted.has(old.uid)) {
        this.#unlink(node, old, toDelete);
      }
    }
    for (const reference of node.owners) {
      const owner = this.#nodes.get(reference.uid);
      if (owner === undefined) {
        const virtual = virtualNode(ownerIdentity(reference, node));
        dependentsOf(virtual).add(node);
        this.#nodes.set(reference.uid, virtual);
        toDelete.add(reference.uid);
        continue;
      }
      const isNew = !owner.dependents.has(node);
      dependentsOf(owner).add(node);
      if (!owner.observed && isNew) {
        toDelete.add(reference.uid);
      }
      if (isNew && (waitsForDependents(owner) || !agreesWith(reference, node, owner))) {
        toDelete.add(node.uid);
      }
      const before = oldOwners.find((old) => old.uid === reference.uid);
      const unblocked = before?.blockOwnerDeletion === true && reference.blockOwnerDeletion !== true;
      if (unblocked && waitsForDependents(owner)) {
        toDelete.add(owner.uid);
      }
    }
  }

  #unlink(node: GraphNode, reference: OwnerReference, toDelete: Set<string>): void {
    const owner = this.#nodes.get(reference.uid);
    if (owner === undefined) {
      return;
    }
    dependentsOf(owner).delete(node);
    if (waitsForDependents(owner)) {
      toDelete.add(owner.uid);
    }
    if (!owner.observed && owner.dependents.size === 0) {
      this.#nodes.delete(owner.uid);
    }
  }
}

function virtualNode(identity: ObjectIdentity): GraphNode {
  return {
    uid: identity.uid,
    identity,
    resource: undefined,
    owners: NONE,
    finalizers: NONE,
    resourceVersion: undefined,
    beingDeleted: false,
    observed: false,
    dependents: NO_DEPENDENTS,
  };
}

/** The node's own set of dependents, to change it. */
function dependentsOf(node: GraphNode): Set<GraphNode> {
  if (node.dependents === NO_DEPENDENTS) {
    node.dependents = new Set();
  }
  return node.dependents as Set<GraphNode>;
}

/** The owner that a reference names. A namespaced owner is always in its dependent's namespace. */
export function ownerIdentity(reference: OwnerReference, dependent: GraphNode): ObjectIdentity {
  const { apiVersion, kind, name, uid } = reference;
  return { apiVersion, kind, name, uid, namespace: dependent.identity.namespace };
}

/**
 * A virtual node has the identity from the first reference to it, which may be wrong or unresolvable. So verifying it
 * says nothing about a dependent whose reference differs in any way.
 */
function agreesWith(reference: OwnerReference, dependent: GraphNode, { observed, identity }: GraphNode): boolean {
  return observed ? pointsAt(reference, dependent, identity) : jsonEqual(ownerIdentity(reference, dependent), identity);
}

/** Whether the object with a reference's uid matches the reference. API versions of one group are equivalent. */
function pointsAt(reference: OwnerReference, dependent: GraphNode, actual: ObjectIdentity): boolean {
  const groupOf = (apiVersion: string) =>
    apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
  return (
    reference.kind === actual.kind &&
    reference.name === actual.name &&
    groupOf(reference.apiVersion) === groupOf(actual.apiVersion) &&
    (actual.namespace === '' || actual.namespace === dependent.identity.namespace)
  );
}
