// Upstream: pkg/controller/replicaset/replica_set.go, syncReplicaSet.

import type { Stored } from '@wherry/api';
import {
  type ApiObject,
  controllerOf,
  isNamespaceTerminating,
  isNotFound,
  type Pod,
  type ReplicaSet,
  type ReplicaSetStatus,
  type Resource,
  resources,
} from '@wherry/api';
import type { Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { confirmCanAdopt } from '../../clients/adoption.ts';
import { PodControl, type SyncContext } from '../../clients/pod-control.ts';
import { ownerOf } from '../../pods/ownership.ts';
import { podFromTemplate } from '../../pods/template.ts';
import { forEachConcurrently, slowStart } from '../../runtime/batches.ts';
import { BY_CONTROLLER, ORPHANS } from '../../runtime/caches.ts';
import { type ControllerContext, errorMessage, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { planReplicas, type ReplicaFailure, type ReplicaPlan, type ReplicaTarget, replicaStatus } from './plan.ts';

/** Adapts ReplicaSet or ReplicationController to the plan that they share. */
export interface ReplicaKind<T extends ApiObject> {
  readonly name: string;
  readonly component: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly resource: Resource<T>;
  readonly workers: number;
  target(object: Stored<T>): ReplicaTarget | undefined;
  withStatus(object: T, status: ReplicaSetStatus): T;
  /** The pods of all sets with the same owner, used to spread deletions over nodes. */
  related(object: Stored<T>, context: ControllerContext): readonly Stored<Pod>[];
}

export function startReplicaController<T extends ApiObject>(context: ControllerContext, kind: ReplicaKind<T>): void {
  new ReplicaReconciler(context, kind).start();
}

class ReplicaReconciler<T extends ApiObject> {
  readonly #context: ControllerContext;
  readonly #kind: ReplicaKind<T>;
  readonly #cache: Informer<Stored<T>>;
  readonly #controller: Controller;
  readonly #pods: PodControl;

  constructor(context: ControllerContext, kind: ReplicaKind<T>) {
    this.#context = context;
    this.#kind = kind;
    this.#cache = context.caches.of(kind.resource);
    this.#controller = new Controller(context, kind.name);
    this.#pods = new PodControl(context, this.#controller, context.recorder(kind.component));
  }

  start(): void {
    const { caches } = this.#context;
    this.#controller.watchPrimary(this.#cache);
    this.#controller.watch(caches.pods, (change) =>
      ownerKeys(change, this.#kind.kind, this.#cache, (set) => this.#kind.target(set)?.selector),
    );
    this.#controller.run(this.#kind.workers, [this.#cache, caches.pods], (key, signal) => this.#reconcile(key, signal));
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const object = this.#cache.get(key);
    const target = object === undefined ? undefined : this.#kind.target(object);
    if (object === undefined || target === undefined) {
      this.#controller.ownWrites.forget(key);
      return undefined;
    }
    const { caches, clock } = this.#context;
    const candidates = [
      ...caches.pods.byIndex(BY_CONTROLLER, target.owner.uid),
      ...caches.pods.byIndex(ORPHANS, target.owner.namespace),
    ];
    const plan = planReplicas(target, candidates, this.#kind.related(object, this.#context), clock.now());
    const regarding = referenceTo(this.#kind.apiVersion, this.#kind.kind, object);
    const sync: SyncContext = { key, regarding, signal, done: [] };
    try {
      const outcome = await this.#act(sync, target, plan);
      const status = replicaStatus(target, plan.counts, outcome.failure, rfc3339(clock.now()));
      if (status !== undefined) await this.#writeStatus(sync, object, status);
      if (outcome.failed && !isNamespaceTerminating(outcome.error)) throw outcome.error;
    } finally {
      this.#controller.logPlan(key, [object, ...plan.adopt, ...plan.release, ...plan.delete], plan.why, sync.done);
    }
    return plan.requeueAfterMs === undefined ? undefined : { requeueAfterMs: plan.requeueAfterMs };
  }

  async #act(sync: SyncContext, target: ReplicaTarget, plan: ReplicaPlan): Promise<ActionResult> {
    try {
      if (plan.adopt.length > 0)
        await confirmCanAdopt(this.#context.client, this.#kind.resource, target.owner, sync.signal);
      await forEachConcurrently(plan.adopt, (pod) => this.#pods.adopt(sync, target.owner, pod));
      await forEachConcurrently(plan.release, (pod) => this.#pods.release(sync, target.owner.uid, pod));
    } catch (error) {
      return { failed: true, error, failure: undefined };
    }
    const pod = podFromTemplate(target.template, target.owner);
    const created = await slowStart(plan.create, async () => void (await this.#pods.create(sync, pod)));
    if (created.failed) return failedWith('FailedCreate', created.failure);
    try {
      await forEachConcurrently(plan.delete, (surplus) => this.#pods.delete(sync, surplus));
    } catch (error) {
      return failedWith('FailedDelete', error);
    }
    return { failed: false, error: undefined, failure: undefined };
  }

  async #writeStatus(sync: SyncContext, object: T, status: ReplicaSetStatus): Promise<void> {
    const next = this.#kind.withStatus(object, status);
    try {
      const { client } = this.#context;
      const written = await client.update(this.#kind.resource, next, { subresource: 'status', signal: sync.signal });
      const resourceVersion = written.metadata.resourceVersion;
      this.#controller.ownWrites.wrote(sync.key, this.#cache, resourceVersion);
      const { resource } = this.#kind.resource;
      sync.done.push({ verb: 'update-status', key: `${resource}/${sync.key}`, resourceVersion });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}

interface ActionResult {
  readonly failed: boolean;
  readonly error: unknown;
  readonly failure: ReplicaFailure | undefined;
}

function failedWith(reason: ReplicaFailure['reason'], error: unknown): ActionResult {
  if (isNamespaceTerminating(error)) return { failed: true, error, failure: undefined };
  return { failed: true, error, failure: { reason, message: errorMessage(error) } };
}

export function startReplicaSets(context: ControllerContext): void {
  startReplicaController<ReplicaSet>(context, {
    name: 'replicaset-controller',
    component: 'replicaset-controller',
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    resource: resources.replicasets,
    workers: context.options.concurrent.replicaSet,
    target: (object) =>
      object.spec === undefined
        ? undefined
        : {
            owner: ownerOf('apps/v1', 'ReplicaSet', object),
            generation: object.metadata.generation ?? 0,
            replicas: object.spec.replicas ?? 1,
            minReadySeconds: object.spec.minReadySeconds ?? 0,
            selector: object.spec.selector,
            template: object.spec.template ?? {},
            status: object.status ?? { replicas: 0 },
            countsTerminating: true,
          },
    withStatus: (object, status) => ({ ...object, status }),
    related: (object, { caches }) => {
      const ownerUid = controllerOf(object.metadata)?.uid;
      const own = object.metadata.uid;
      const uids =
        ownerUid === undefined
          ? [own]
          : caches
              .of(resources.replicasets)
              .byIndex(BY_CONTROLLER, ownerUid)
              .map((set) => set.metadata.uid);
      return uids.flatMap((uid) => caches.pods.byIndex(BY_CONTROLLER, uid));
    },
  });
}
