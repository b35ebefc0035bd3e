// Upstream: pkg/controller/namespace/deletion/namespaced_resources_deleter.go.

import type { Stored } from '@wherry/api';
import { isNotFound, type Namespace, type Resource, resources, statusErrorOf } from '@wherry/api';
import type { Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { forEachConcurrently } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { errorMessage } from '../../runtime/context.ts';
import type { Action } from '../../runtime/controller.ts';
import { Controller } from '../../runtime/controller.ts';
import { type Discovered, discover, isEvents } from '../../runtime/discovery.ts';
import { type DeletionResult, groupResource, KUBERNETES_FINALIZER, planNamespace } from './plan.ts';

/** Requeue delay after a terminating namespace changes. */
const CHANGED_MS = 250;
/** Requeue delay after an object in a terminating namespace is deleted; it batches deletions. */
const BATCH_MS = 50;
const PAGE_LIMIT = 500;
const BACKOFF = { baseMs: 500, maxMs: 60_000 };

export function startNamespaces(context: ControllerContext): void {
  new NamespaceReconciler(context).start();
}

class NamespaceReconciler {
  readonly #context: ControllerContext;
  readonly #namespaces: Informer<Stored<Namespace>>;
  readonly #controller: Controller;
  /** When the content of each terminating namespace may first be deleted, on the monotonic clock. */
  readonly #dueMs = new Map<string, number>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#namespaces = context.caches.of(resources.namespaces);
    this.#controller = new Controller(context, 'namespace-controller', BACKOFF);
  }

  start(): void {
    const { scope, options, clock, served } = this.#context;
    const stop = this.#namespaces.onChange(({ key, object, kind }) => {
      if (kind === 'deleted') this.#dueMs.delete(key);
      else if (isTerminating(object)) {
        if (!this.#dueMs.has(key)) this.#dueMs.set(key, clock.monotonicMs() + options.namespaceDeletionDelayMs);
        this.#enqueue(key, CHANGED_MS);
      }
    });
    scope.onClose(stop);
    // A terminating namespace waits for the deletion of its last object.
    served.onChange((_, { kind, object }) => {
      if (kind === 'deleted') this.#enqueue(object.metadata?.namespace ?? '', BATCH_MS);
    });
    const workers = options.concurrent.namespace;
    this.#controller.run(workers, [this.#namespaces], (key, signal) => this.#reconcile(key, signal));
  }

  #enqueue(name: string, afterMs: number): void {
    const dueMs = this.#dueMs.get(name);
    if (dueMs === undefined) return;
    this.#controller.queue.addAfter(name, Math.max(afterMs, dueMs - this.#context.clock.monotonicMs()));
  }

  async #reconcile(name: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const { client, clock } = this.#context;
    const namespace = this.#namespaces.get(name);
    if (namespace === undefined || !isTerminating(namespace)) return undefined;
    if (!namespace.spec?.finalizers?.includes(KUBERNETES_FINALIZER)) return undefined;
    // The key may have been queued for an earlier namespace of the same name.
    const earlyMs = (this.#dueMs.get(name) ?? 0) - clock.monotonicMs();
    if (earlyMs > 0) return { requeueAfterMs: earlyMs };
    const discovered = await discover(client, signal);
    const done: Action[] = [];
    const result = await this.#deleteContent(name, discovered, signal, done);
    const step = planNamespace(namespace, result, rfc3339(clock.now()));
    try {
      if (step.kind === 'finalize') await this.#finalize(namespace, signal, done);
      else if (step.conditions !== undefined) await this.#report(namespace, step.conditions, signal, done);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    this.#controller.logPlan(name, [namespace], step.why, done);
    return step.kind === 'wait' ? { requeueAfterMs: step.afterMs } : undefined;
  }

  /** Deletes pods first: the Secrets, NetworkPolicies and ServiceAccounts that they use must outlive them. */
  async #deleteContent(
    namespace: string,
    discovered: Discovered,
    signal: AbortSignal,
    done: Action[],
  ): Promise<DeletionResult> {
    const result = {
      discoveryFailures: discovered.failed,
      deletionFailures: [] as string[],
      remaining: new Map<string, number>(),
      finalizers: new Map<string, number>(),
      graceSeconds: 0,
    };
    await this.#deleteResource(resources.pods, true, namespace, result, signal, done);
    if (result.remaining.size + result.deletionFailures.length > 0) return result;
    const others = discovered.resources.filter(
      (resource) =>
        resource.namespaced &&
        ['delete', 'list'].every((verb) => resource.verbs.includes(verb)) &&
        !(resource.group === '' && resource.resource === 'pods') &&
        !(isEvents(resource) && resource.group !== ''),
    );
    await forEachConcurrently(others, (resource) => {
      const useCollection = resource.verbs.includes('deletecollection');
      return this.#deleteResource(resource, useCollection, namespace, result, signal, done);
    });
    return result;
  }

  async #deleteResource(
    resource: Resource,
    useCollection: boolean,
    namespace: string,
    result: {
      deletionFailures: string[];
      remaining: Map<string, number>;
      finalizers: Map<string, number>;
      graceSeconds: number;
    },
    signal: AbortSignal,
    done: Action[],
  ): Promise<void> {
    const { client } = this.#context;
    try {
      const before = await this.#list(resource, namespace, signal);
      if (before.length === 0) return;
      if (before.some((object) => object.metadata.deletionTimestamp === undefined)) {
        const options = { namespace, propagationPolicy: 'Background', signal } as const;
        if (useCollection) await client.deleteCollection(resource, options);
        else await forEachConcurrently(before, (object) => this.#deleteOne(resource, object, namespace, signal));
        done.push({ verb: 'deletecollection', key: `${resource.resource}/${namespace}` });
      }
      const after = await this.#list(resource, namespace, signal);
      if (after.length === 0) return;
      result.remaining.set(groupResource(resource), after.length);
      for (const { metadata } of after) {
        result.graceSeconds = Math.max(result.graceSeconds, Number(metadata.deletionGracePeriodSeconds ?? 0));
        for (const finalizer of metadata.finalizers ?? []) {
          result.finalizers.set(finalizer, (result.finalizers.get(finalizer) ?? 0) + 1);
        }
      }
    } catch (error) {
      if (signal.aborted) throw error;
      // A resource that is no longer served, or does not support list or delete, does not block the namespace.
      if (isNotFound(error) || statusErrorOf(error)?.code === 405) return;
      result.deletionFailures.push(`${groupResource(resource)}: ${errorMessage(error)}`);
    }
  }

  async #deleteOne(resource: Resource, object: Stored, namespace: string, signal: AbortSignal): Promise<void> {
    try {
      const options = { namespace, propagationPolicy: 'Background', signal } as const;
      await this.#context.client.delete(resource, object.metadata.name, options);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  async #list(resource: Resource, namespace: string, signal: AbortSignal): Promise<readonly Stored[]> {
    const items: Stored[] = [];
    let token: string | undefined;
    do {
      const options = { namespace, signal, limit: PAGE_LIMIT, ...(token !== undefined && { continue: token }) };
      const page = await this.#context.client.list(resource, options);
      items.push(...page.items);
      token = page.metadata.continue;
    } while (token !== undefined && token !== '');
    return items;
  }

  async #report(
    namespace: Stored<Namespace>,
    conditions: NonNullable<NonNullable<Namespace['status']>['conditions']>,
    signal: AbortSignal,
    done: Action[],
  ): Promise<void> {
    const status = { ...namespace.status, phase: 'Terminating', conditions };
    const options = { subresource: 'status', signal };
    const written = await this.#context.client.update(resources.namespaces, { ...namespace, status }, options);
    this.#wrote('update-status', namespace, written, done);
  }

  /** The API server deletes a namespace when its last finalizer is removed. */
  async #finalize(namespace: Stored<Namespace>, signal: AbortSignal, done: Action[]): Promise<void> {
    const finalizers = (namespace.spec?.finalizers ?? []).filter((finalizer) => finalizer !== KUBERNETES_FINALIZER);
    const body = { apiVersion: 'v1', kind: 'Namespace', ...namespace, spec: { ...namespace.spec, finalizers } };
    const options = { subresource: 'finalize', signal };
    const written = await this.#context.client.update(resources.namespaces, body, options);
    this.#wrote('finalize', namespace, written, done);
  }

  #wrote(verb: string, namespace: Stored<Namespace>, written: Stored<Namespace>, done: Action[]): void {
    const { resourceVersion } = written.metadata;
    const name = namespace.metadata.name;
    this.#controller.ownWrites.wrote(name, this.#namespaces, resourceVersion);
    done.push({ verb, key: `namespaces/${name}`, resourceVersion });
  }
}

function isTerminating(namespace: Stored<Namespace>): boolean {
  return namespace.metadata.deletionTimestamp !== undefined;
}
