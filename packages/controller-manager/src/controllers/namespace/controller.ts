import { type ApiObject, isNotFound, type Namespace, type Resource, resources, statusErrorOf } from '@wherry/api';
import type { Informer, Outcome, PlanRecord } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { textOf } from '../../clients/pod-control.ts';
import { actOnEach } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { type Discovered, discover, isEvents } from '../../runtime/discovery.ts';
import { groupResource, KUBERNETES_FINALIZER, planNamespace, type Round } from './plan.ts';

/** A change of a terminating namespace brings it back after this long. */
const CHANGED_MS = 250;
/** Deletions in a terminating namespace bring it back after this long, many of them at once. */
const GATHER_MS = 50;
/** Items of one page of a list. */
const PAGE_LIMIT = 500;
const BACKOFF = { baseMs: 500, maxMs: 60_000 };

export function startNamespaces(context: ControllerContext): void {
  new NamespaceController(context).start();
}

class NamespaceController {
  readonly #context: ControllerContext;
  readonly #namespaces: Informer<Namespace>;
  readonly #keyed: Keyed;
  /** When the content of each terminating namespace may first be deleted, on the monotonic clock. */
  readonly #dueMs = new Map<string, number>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#namespaces = context.caches.of(resources.namespaces);
    this.#keyed = new Keyed(context, 'namespace-controller', BACKOFF);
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
    // The last object's end is what a terminating namespace waits for.
    served.onChange((_, { kind, object }) => {
      if (kind === 'deleted') this.#enqueue(object.metadata?.namespace ?? '', GATHER_MS);
    });
    const workers = options.concurrent.namespace;
    this.#keyed.run(workers, [anyCache(this.#namespaces)], (key, signal) => this.#reconcile(key, signal));
  }

  #enqueue(name: string, afterMs: number): void {
    const dueMs = this.#dueMs.get(name);
    if (dueMs === undefined) return;
    this.#keyed.queue.addAfter(name, Math.max(afterMs, dueMs - this.#context.clock.monotonicMs()));
  }

  async #reconcile(name: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const { client, clock } = this.#context;
    const namespace = this.#namespaces.get(name);
    if (namespace === undefined || !isTerminating(namespace)) return undefined;
    if (!namespace.spec?.finalizers?.includes(KUBERNETES_FINALIZER)) return undefined;
    // A wait that was meant for an earlier namespace of this name.
    const earlyMs = (this.#dueMs.get(name) ?? 0) - clock.monotonicMs();
    if (earlyMs > 0) return { requeueAfterMs: earlyMs };
    const discovered = await discover(client, signal);
    const done: PlanRecord['actions'][number][] = [];
    const round = await this.#empty(name, discovered, signal, done);
    const step = planNamespace(namespace, round, rfc3339(clock.now()));
    try {
      if (step.kind === 'finalize') await this.#finalize(namespace, signal, done);
      else if (step.conditions !== undefined) await this.#report(namespace, step.conditions, signal, done);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    this.#keyed.acted(name, [namespace], step.why, done);
    return step.kind === 'wait' ? { requeueAfterMs: step.afterMs } : undefined;
  }

  /** Pods first: what they use (secrets, policies, accounts) must outlive them. */
  async #empty(
    namespace: string,
    discovered: Discovered,
    signal: AbortSignal,
    done: PlanRecord['actions'][number][],
  ): Promise<Round> {
    const round = {
      discoveryFailures: discovered.failed,
      deletionFailures: [] as string[],
      remaining: new Map<string, number>(),
      finalizers: new Map<string, number>(),
      graceSeconds: 0,
    };
    await this.#emptyResource(resources.pods, true, namespace, round, signal, done);
    if (round.remaining.size + round.deletionFailures.length > 0) return round;
    const others = discovered.resources.filter(
      (resource) =>
        resource.namespaced &&
        ['delete', 'list'].every((verb) => resource.verbs.includes(verb)) &&
        !(resource.group === '' && resource.resource === 'pods') &&
        !(isEvents(resource) && resource.group !== ''),
    );
    await actOnEach(others, (resource) => {
      const together = resource.verbs.includes('deletecollection');
      return this.#emptyResource(resource, together, namespace, round, signal, done);
    });
    return round;
  }

  async #emptyResource(
    resource: Resource,
    together: boolean,
    namespace: string,
    round: {
      deletionFailures: string[];
      remaining: Map<string, number>;
      finalizers: Map<string, number>;
      graceSeconds: number;
    },
    signal: AbortSignal,
    done: PlanRecord['actions'][number][],
  ): Promise<void> {
    const { client } = this.#context;
    try {
      const before = await this.#list(resource, namespace, signal);
      if (before.length === 0) return;
      if (before.some((object) => object.metadata?.deletionTimestamp === undefined)) {
        const options = { namespace, propagationPolicy: 'Background', signal } as const;
        if (together) await client.deleteCollection(resource, options);
        else await actOnEach(before, (object) => this.#deleteOne(resource, object, namespace, signal));
        done.push({ verb: 'deletecollection', key: `${resource.resource}/${namespace}` });
      }
      const after = await this.#list(resource, namespace, signal);
      if (after.length === 0) return;
      round.remaining.set(groupResource(resource), after.length);
      for (const { metadata } of after) {
        round.graceSeconds = Math.max(round.graceSeconds, Number(metadata?.deletionGracePeriodSeconds ?? 0));
        for (const finalizer of metadata?.finalizers ?? []) {
          round.finalizers.set(finalizer, (round.finalizers.get(finalizer) ?? 0) + 1);
        }
      }
    } catch (error) {
      if (signal.aborted) throw error;
      // A resource that is gone has no content; one that does not list or delete cannot hold us up either.
      if (isNotFound(error) || statusErrorOf(error)?.code === 405) return;
      round.deletionFailures.push(`${groupResource(resource)}: ${textOf(error)}`);
    }
  }

  async #deleteOne(resource: Resource, object: ApiObject, namespace: string, signal: AbortSignal): Promise<void> {
    try {
      const options = { namespace, propagationPolicy: 'Background', signal } as const;
      await this.#context.client.delete(resource, object.metadata?.name ?? '', options);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  async #list(resource: Resource, namespace: string, signal: AbortSignal): Promise<readonly ApiObject[]> {
    const items: ApiObject[] = [];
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
    namespace: Namespace,
    conditions: NonNullable<NonNullable<Namespace['status']>['conditions']>,
    signal: AbortSignal,
    done: PlanRecord['actions'][number][],
  ): Promise<void> {
    const status = { ...namespace.status, phase: 'Terminating', conditions };
    const options = { subresource: 'status', signal };
    const written = await this.#context.client.update(resources.namespaces, { ...namespace, status }, options);
    this.#wrote('update-status', namespace, written, done);
  }

  /** The server removes a namespace whose last finalizer goes. */
  async #finalize(namespace: Namespace, signal: AbortSignal, done: PlanRecord['actions'][number][]): Promise<void> {
    const finalizers = (namespace.spec?.finalizers ?? []).filter((finalizer) => finalizer !== KUBERNETES_FINALIZER);
    const body = { apiVersion: 'v1', kind: 'Namespace', ...namespace, spec: { ...namespace.spec, finalizers } };
    const options = { subresource: 'finalize', signal };
    const written = await this.#context.client.update(resources.namespaces, body, options);
    this.#wrote('finalize', namespace, written, done);
  }

  #wrote(verb: string, namespace: Namespace, written: Namespace, done: PlanRecord['actions'][number][]): void {
    const { resourceVersion } = written.metadata ?? {};
    const name = namespace.metadata?.name ?? '';
    this.#keyed.own.wrote(name, this.#namespaces, resourceVersion);
    done.push({ verb, key: `namespaces/${name}`, resourceVersion });
  }
}

function isTerminating(namespace: Namespace): boolean {
  return namespace.metadata?.deletionTimestamp !== undefined;
}
