// Upstream: pkg/controller/garbagecollector/garbagecollector.go.

import {
  type ApiObject,
  ignoreErrors,
  isBeingDeleted,
  isConflict,
  isNotFound,
  notFound,
  type OwnerReference,
  type Resource,
  type Stored,
  statusErrorOf,
} from '@wherry/api';
import type { EventRecorder, Outcome } from '@wherry/client';
import { pause } from '@wherry/daemon';
import { assert } from '@wherry/formats';
import { forEachConcurrently } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { resourceOfKind } from '../../runtime/discovery.ts';
import type { Action } from '../../runtime/sync.ts';
import { AbsentOwners } from './absent-owners.ts';
import {
  type Affected,
  FOREGROUND_FINALIZER,
  type GraphNode,
  type ObjectIdentity,
  ORPHAN_FINALIZER,
  OwnerGraph,
  ownerIdentity,
  waitsForDependents,
} from './graph.ts';
import { type OwnerState, planCollection } from './plan.ts';
import { FIRST_SYNC } from './waits.ts';

export function startGarbageCollector(context: ControllerContext): void {
  new GarbageCollector(context).start();
}

class GarbageCollector {
  readonly #context: ControllerContext;
  readonly #graph = new OwnerGraph();
  readonly #absent = new AbsentOwners();
  readonly #deleteController: Controller;
  readonly #orphanController: Controller;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    const settings = { ...context.controller.settings, describe: (uid: string): string => this.#describe(uid) };
    this.#deleteController = new Controller(context, settings);
    this.#orphanController = new Controller(context, {
      ...settings,
      name: 'garbage-collector-orphaning',
      words: {
        queue: 'garbage_collector_attempt_to_orphan',
        prefix: (item) => `orphanDependents for ${item} failed with `,
      },
    });
    this.#recorder = context.recorder(settings.name);
  }

  start(): void {
    const { clock, scope, served } = this.#context;
    served.onChange((resource, { kind, object }) => {
      this.#enqueue(kind === 'deleted' ? this.#forget(object) : this.#graph.upsert(resource, object), object);
    });
    scope.run('garbage collector', async (signal) => {
      const lists = (await served.caches()).map((cache) => cache.synced(signal));
      const isLate = await Promise.race([Promise.all(lists).then(() => false), pause(clock, FIRST_SYNC.ms, signal)]);
      if (isLate) {
        const message = 'Garbage collector: not all resource monitors could be synced, proceeding anyways';
        this.#deleteController.logger.info({}, message);
      }
      this.#deleteController.run([], (uid, sync) => this.#attemptToDelete(uid, sync.signal));
      this.#orphanController.run([], (uid, sync) => this.#attemptToOrphan(uid, sync.signal));
    });
  }

  #describe(uid: string): string {
    const identity = this.#graph.get(uid)?.identity;
    if (identity === undefined) {
      return uid;
    }
    const { apiVersion, kind, namespace, name } = identity;
    return `[${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}]`;
  }

  #resourceOf({ resource }: GraphNode): Resource | undefined {
    return resource === undefined ? undefined : this.#context.served.current(resource);
  }

  #forget({ metadata: { uid } }: Stored): Affected {
    const node = this.#graph.get(uid);
    if (node !== undefined && node.dependents.size > 0) {
      this.#absent.add(node.identity);
    }
    return this.#graph.remove(uid);
  }

  #enqueue({ toDelete, toOrphan }: Affected, changed?: ApiObject): void {
    for (const uid of toDelete) {
      this.#deleteController.enqueue(uid, changed);
    }
    for (const uid of toOrphan) {
      this.#orphanController.queue.add(uid);
    }
  }

  async #attemptToDelete(uid: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const node = this.#graph.get(uid);
    if (node === undefined) {
      return undefined;
    }
    if (!node.observed) {
      await this.#verify(node, signal);
      return undefined;
    }
    // Upstream reads the object and each of its owners again, and these requests set its pace under a request limit.
    if (waitsForDependents(node) || !node.beingDeleted) {
      if ((await this.#read(node, signal))?.metadata.uid !== uid) {
        this.#enqueue(this.#graph.remove(uid));
        return undefined;
      }
    }
    const states = new Map<string, OwnerState>();
    for (const owner of waitsForDependents(node) || node.beingDeleted ? [] : node.owners) {
      states.set(owner.uid, await this.#stateOf(owner, node, signal));
    }
    const plan = planCollection(node, (owner) => states.get(owner.uid) ?? 'solid');
    switch (plan.kind) {
      case 'keep':
        return undefined;
      case 'await-dependents':
        for (const dependent of plan.toDelete) {
          this.#deleteController.queue.add(dependent);
        }
        return undefined;
      case 'drop-owners':
        await this.#dropOwners(node, plan.uids, 'drop-owners', plan.why, signal);
        return undefined;
      case 'remove-finalizer':
        await this.#removeFinalizer(node, plan.finalizer, plan.why, signal);
        return undefined;
      case 'delete': {
        // Watch events change the graph's node in place, so the requests work on a copy of what was classified.
        const classified = { ...node };
        if (plan.unblock) {
          await this.#unblock(classified, signal);
        }
        await this.#delete(classified, plan.policy, plan.why, signal);
        return undefined;
      }
    }
  }

  /** Verifies a virtual node. If the API server does not have the object, its dependents are queued. */
  async #verify(node: GraphNode, signal: AbortSignal): Promise<void> {
    const { identity } = node;
    if (!this.#absent.has(identity)) {
      const state = await this.#fetchOwnerState(identity, signal);
      if (state !== 'absent') {
        // The object exists; its watch event will replace the virtual node.
        return this.#retryIfUnwatched(identity, signal);
      }
      this.#absent.add(identity);
    }
    for (const dependent of node.dependents) {
      this.#deleteController.queue.add(dependent.uid);
    }
  }

  /** Until its kind is discovered, upstream reads an owner again and again, with the back-off of a failure. */
  async #retryIfUnwatched({ apiVersion, kind, name }: ObjectIdentity, signal: AbortSignal): Promise<void> {
    const { served } = this.#context;
    const resource = resourceOfKind(await served.mapped(signal), apiVersion, kind);
    if (resource !== undefined && !served.isWatched(resource)) {
      throw notFound({ group: apiVersion, resource: kind }, name);
    }
  }

  async #stateOf(reference: OwnerReference, dependent: GraphNode, signal: AbortSignal): Promise<OwnerState> {
    const identity = ownerIdentity(reference, dependent);
    if (this.#absent.has(identity)) {
      return 'absent';
    }
    const owner = this.#graph.get(reference.uid);
    if (owner?.observed === true) {
      const { namespace } = owner.identity;
      if (namespace !== '' && namespace !== identity.namespace) {
        this.#warnWrongReference(reference, dependent);
      }
    }
    return this.#fetchOwnerState(identity, signal);
  }

  /** Only a GET can show that an owner is absent, because caches may lag. */
  async #fetchOwnerState(identity: ObjectIdentity, signal: AbortSignal): Promise<OwnerState> {
    const resource = resourceOfKind(await this.#context.served.mapped(signal), identity.apiVersion, identity.kind);
    if (resource === undefined) {
      const err = { message: `unable to get REST mapping for ${identity.apiVersion}/${identity.kind}.` };
      this.#context.logger.warn({ err, owner: identity.name }, 'error syncing item');
      // NotFound is retried: the CustomResourceDefinition may be created later.
      throw notFound({ group: identity.apiVersion, resource: identity.kind }, identity.name);
    }
    // A cluster-scoped object cannot have a namespaced owner. The reference cannot be resolved, so keep the object.
    if (resource.namespaced && identity.namespace === '') {
      return 'solid';
    }
    const options = { signal, ...(resource.namespaced && { namespace: identity.namespace }) };
    const found = await this.#context.client.get(resource, identity.name, options).catch(ignoreErrors(isObjectGone));
    if (found?.metadata.uid === identity.uid) {
      return isBeingDeleted(found) && found.metadata.finalizers?.includes(FOREGROUND_FINALIZER) ? 'waiting' : 'solid';
    }
    this.#absent.add(identity);
    return 'absent';
  }

  #warnWrongReference(reference: OwnerReference, { identity }: GraphNode): void {
    const { apiVersion, kind, namespace, name, uid } = identity;
    const owner = `[${reference.apiVersion}/${reference.kind}, namespace: ${namespace}, name: ${reference.name}, uid: ${reference.uid}]`;
    const message = `ownerRef ${owner} does not exist in namespace "${namespace}"`;
    const regarding = { apiVersion, kind, name, uid, ...(namespace !== '' && { namespace }) };
    this.#recorder.event(regarding, 'Warning', 'OwnerRefInvalidNamespace', message);
  }

  /**
   * Deletes the resourceVersion that was classified. If the owners changed since, the watch event queues the object
   * again.
   */
  async #delete(
    node: GraphNode,
    policy: 'Orphan' | 'Background' | 'Foreground',
    why: string,
    signal: AbortSignal,
  ): Promise<void> {
    const { resourceVersion, uid } = node;
    const resource = this.#resourceOf(node);
    if (resource === undefined) {
      return;
    }
    const { name, namespace } = node.identity;
    const preconditions = { uid, ...(resourceVersion !== undefined && { resourceVersion }) };
    const options = { propagationPolicy: policy, signal, ...(namespace !== '' && { namespace }) };
    try {
      await this.#context.client.delete(resource, name, { ...options, preconditions });
    } catch (error) {
      if (isObjectGone(error)) {
        return this.#enqueue(this.#graph.remove(uid));
      }
      if (!isConflict(error)) {
        throw error;
      }
      // The object changed. Only its owners matter, so delete it anyway if they are the same.
      if (!(await this.#ownersUnchanged(node, signal))) {
        throw error;
      }
      const retry = { ...options, preconditions: { uid } };
      await this.#context.client.delete(resource, name, retry).catch(ignoreErrors(isObjectGone, isConflict));
    }
    this.#logPlan(node, resourceVersion, why, { verb: `delete-${policy.toLowerCase()}`, key: keyOf(node) });
  }

  /** @returns undefined if the object is gone */
  async #read(node: GraphNode, signal: AbortSignal): Promise<Stored | undefined> {
    const resource = this.#resourceOf(node);
    assert(resource !== undefined, () => `${keyOf(node)} was observed, so it has a resource`);
    const { name, namespace } = node.identity;
    const options = { signal, ...(namespace !== '' && { namespace }) };
    return this.#context.client.get(resource, name, options).catch(ignoreErrors(isObjectGone));
  }

  async #ownersUnchanged(node: GraphNode, signal: AbortSignal): Promise<boolean> {
    const { uid } = node;
    const latest = await this.#read(node, signal);
    if (latest === undefined) {
      return true;
    }
    const uids = (owners: readonly OwnerReference[] = []) => owners.map((owner) => owner.uid).join();
    return latest.metadata.uid === uid && uids(latest.metadata.ownerReferences) === uids(node.owners);
  }

  async #unblock(node: GraphNode, signal: AbortSignal): Promise<void> {
    const ownerReferences = node.owners.map((owner) => ({ ...owner, blockOwnerDeletion: false }));
    await this.#patch(node, { ownerReferences }, 'unblock', 'the object is part of an ownership cycle', signal);
  }

  async #dropOwners(
    node: GraphNode,
    uids: readonly string[],
    verb: string,
    why: string,
    signal: AbortSignal,
  ): Promise<void> {
    const ownerReferences = node.owners.filter((owner) => !uids.includes(owner.uid));
    if (ownerReferences.length < node.owners.length) {
      await this.#patch(node, { ownerReferences }, verb, why, signal);
    }
  }

  async #removeFinalizer(node: GraphNode, finalizer: string, why: string, signal: AbortSignal): Promise<void> {
    const finalizers = node.finalizers.filter((present) => present !== finalizer);
    await this.#patch(node, { finalizers }, 'remove-finalizer', why, signal);
  }

  /**
   * Patches the metadata of the resourceVersion that was classified, with a merge patch, which every kind supports. A
   * conflict is retried, because the newer version will reach the graph. A deleted object is dropped.
   */
  async #patch(node: GraphNode, metadata: object, verb: string, why: string, signal: AbortSignal): Promise<void> {
    const { uid, resourceVersion } = node;
    const resource = this.#resourceOf(node);
    if (resource === undefined) {
      return;
    }
    const patch = { metadata: { ...metadata, uid, resourceVersion } };
    const { name, namespace } = node.identity;
    try {
      const options = { type: 'merge', signal, ...(namespace !== '' && { namespace }) } as const;
      const written = await this.#context.client.patch(resource, name, patch, options);
      const action = { verb, key: keyOf(node), resourceVersion: written.metadata.resourceVersion };
      this.#logPlan(node, resourceVersion, why, action);
    } catch (error) {
      if (isObjectGone(error)) {
        return this.#enqueue(this.#graph.remove(node.uid));
      }
      throw error;
    }
  }

  /** Removes the owner from its dependents' references, then removes its orphan finalizer. */
  async #attemptToOrphan(uid: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const node = this.#graph.get(uid);
    if (node === undefined || !node.finalizers.includes(ORPHAN_FINALIZER)) {
      return undefined;
    }
    const dependents = [...node.dependents];
    await forEachConcurrently(dependents, (dependent) =>
      this.#dropOwners(dependent, [uid], 'orphan', 'the owner is deleted with the orphan policy', signal),
    );
    await this.#removeFinalizer(node, ORPHAN_FINALIZER, `${dependents.length} dependents are orphaned`, signal);
    return undefined;
  }

  #logPlan(node: GraphNode, versionRead: string | undefined, why: string, action: Action): void {
    const { namespace, name, uid } = node.identity;
    const input: ApiObject = {
      metadata: {
        name,
        uid,
        ...(namespace !== '' && { namespace }),
        ...(versionRead && { resourceVersion: versionRead }),
      },
    };
    this.#deleteController.logPlan(keyOf(node), [input], why, [action], uid);
  }
}

function keyOf({ resource, identity }: GraphNode): string {
  const { namespace, name } = identity;
  return `${resource?.resource ?? identity.kind}/${namespace === '' ? name : `${namespace}/${name}`}`;
}

/** A 404 without an object name means that the version is no longer served; the object may still exist. */
function isObjectGone(error: unknown): boolean {
  return isNotFound(error) && (statusErrorOf(error)?.status.details?.name ?? '') !== '';
}
