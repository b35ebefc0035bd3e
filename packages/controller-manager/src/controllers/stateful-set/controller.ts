// Upstream: pkg/controller/statefulset/stateful_set.go and stateful_pod_control.go.

import type { Stored } from '@wherry/api';
import {
  type ControllerRevision,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  resources,
  type StatefulSet,
  type StatefulSetStatus,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { confirmCanAdopt } from '../../clients/adoption.ts';
import { PodControl, type PodEventMessages, type SyncContext } from '../../clients/pod-control.ts';
import { RevisionControl } from '../../clients/revision-control.ts';
import { claim, ownerOf } from '../../pods/ownership.ts';
import { forEachConcurrently, slowStart } from '../../runtime/batches.ts';
import { BY_CONTROLLER, ORPHANS } from '../../runtime/caches.ts';
import { type ControllerContext, errorMessage, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { isClaimOf } from './claims.ts';
import { ordinalOf } from './identity.ts';
import { planStatefulSet, type StatefulSetPlan } from './plan.ts';

const POD_EVENT_MESSAGES: PodEventMessages = {
  created: (pod, set) => `create Pod ${pod} in StatefulSet ${set} successful`,
  notCreated: (pod, set, error) => `create Pod ${pod} in StatefulSet ${set} failed error: ${error}`,
  deleted: (pod, set) => `delete Pod ${pod} in StatefulSet ${set} successful`,
  notDeleted: (pod, set, error) => `delete Pod ${pod} in StatefulSet ${set} failed error: ${error}`,
};

export function startStatefulSets(context: ControllerContext): void {
  new StatefulSetReconciler(context).start();
}

class StatefulSetReconciler {
  readonly #context: ControllerContext;
  readonly #sets: Informer<Stored<StatefulSet>>;
  readonly #revisions: Informer<Stored<ControllerRevision>>;
  readonly #controller: Controller;
  readonly #pods: PodControl;
  readonly #history: RevisionControl;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#sets = context.caches.of(resources.statefulsets);
    this.#revisions = context.caches.of(resources.controllerrevisions);
    this.#controller = new Controller(context, 'statefulset-controller');
    this.#recorder = context.recorder('statefulset-controller');
    this.#pods = new PodControl(context, this.#controller, this.#recorder, POD_EVENT_MESSAGES);
    this.#history = new RevisionControl(context, this.#controller);
  }

  start(): void {
    const { caches, options } = this.#context;
    this.#controller.watchPrimary(this.#sets);
    this.#controller.watch(caches.pods, (change) =>
      ownerKeys(change, 'StatefulSet', this.#sets, (set) => set.spec?.selector),
    );
    const claims = caches.of(resources.persistentvolumeclaims);
    // A pod may be waiting for the deletion of its predecessor's claim.
    this.#controller.watch(claims, ({ kind, object }) => {
      const { name, namespace } = object.metadata;
      if (kind !== 'deleted') return [];
      return this.#sets
        .list()
        .filter((set) => set.metadata.namespace === namespace && isClaimOf(set, name))
        .map(objectKey);
    });
    const needed = [this.#sets, caches.pods, this.#revisions, claims];
    this.#controller.run(options.concurrent.statefulSet, needed, (key, signal) => this.#reconcile(key, signal));
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const set = this.#sets.get(key);
    if (set?.spec === undefined) {
      this.#controller.ownWrites.forget(key);
      return undefined;
    }
    const { caches, clock } = this.#context;
    const owner = ownerOf('apps/v1', 'StatefulSet', set);
    const sync: SyncContext = { key, regarding: referenceTo('apps/v1', 'StatefulSet', set), signal, done: [] };
    const candidates = [
      ...caches.pods.byIndex(BY_CONTROLLER, owner.uid),
      ...caches.pods.byIndex(ORPHANS, owner.namespace),
    ].filter((pod) => ordinalOf(set, pod) !== undefined);
    const claimed = claim(owner, set.spec.selector, candidates);
    const history = claim(owner, set.spec.selector, [
      ...this.#revisions.byIndex(BY_CONTROLLER, owner.uid),
      ...this.#revisions.byIndex(ORPHANS, owner.namespace),
    ]);
    if (claimed.adopt.length + claimed.release.length + history.adopt.length > 0) {
      if (claimed.adopt.length + history.adopt.length > 0)
        await confirmCanAdopt(this.#context.client, resources.statefulsets, owner, signal);
      await forEachConcurrently(claimed.adopt, (pod) => this.#pods.adopt(sync, owner, pod));
      await forEachConcurrently(claimed.release, (pod) => this.#pods.release(sync, owner.uid, pod));
      await forEachConcurrently(history.adopt, (revision) => this.#history.adopt(sync, owner, revision));
      this.#controller.logPlan(
        key,
        [set, ...claimed.adopt, ...claimed.release],
        'adopting or releasing objects to match the selector',
        sync.done,
      );
      this.#controller.queue.add(key);
      return undefined;
    }
    const claims = caches.of(resources.persistentvolumeclaims);
    const plan = planStatefulSet({
      set,
      owner,
      pods: claimed.owned,
      revisions: history.owned,
      claimOf: (name) => claims.get(`${owner.namespace}/${name}`),
      nowMs: clock.now(),
    });
    try {
      await this.#act(sync, set, plan);
    } finally {
      this.#controller.logPlan(key, [set, ...claimed.owned], plan.why, sync.done);
    }
    return plan.requeueAfterMs === undefined ? undefined : { requeueAfterMs: plan.requeueAfterMs };
  }

  async #act(sync: SyncContext, set: Stored<StatefulSet>, plan: StatefulSetPlan): Promise<void> {
    const ready = await this.#history.ensure(sync, plan.revision);
    if (!ready) {
      const collisionCount = (set.status?.collisionCount ?? 0) + 1;
      await this.#writeStatus(sync, set, { ...(set.status ?? { replicas: 0 }), collisionCount });
      return;
    }
    await forEachConcurrently(plan.claimOwners, ({ claim: { metadata }, ownerReferences }) =>
      this.#setClaimOwners(sync, metadata?.name ?? '', {
        metadata: { resourceVersion: metadata?.resourceVersion, ownerReferences },
      }),
    );
    for (const name of plan.claimConflicts) {
      // "manging" is upstream's spelling.
      const message = `PersistentVolumeClaim ${name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`;
      this.#recorder.event(sync.regarding, 'Warning', 'ConflictingController', message);
    }
    await forEachConcurrently(plan.relabel, async ({ pod, labels }) => {
      await this.#pods.patch(sync, pod, 'relabel', { metadata: { labels } });
      const message = `update Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} successful`;
      this.#recorder.event(sync.regarding, 'Normal', 'SuccessfulUpdate', message);
    });
    for (const { pod, error } of plan.failures) {
      const message = POD_EVENT_MESSAGES.notCreated(pod, set.metadata.name, error);
      this.#recorder.event(sync.regarding, 'Warning', 'FailedCreate', message);
    }
    const created = await this.#create(sync, set, plan);
    await forEachConcurrently(plan.delete, (pod) => this.#pods.delete(sync, pod));
    if (plan.status !== undefined) await this.#writeStatus(sync, set, plan.status);
    await this.#history.prune(sync, plan.deleteRevisions);
    if (created.failed && !isNamespaceTerminating(created.failure)) throw created.failure;
  }

  /** Creates the claims before the pods that mount them. */
  async #create(
    sync: SyncContext,
    set: Stored<StatefulSet>,
    plan: StatefulSetPlan,
  ): Promise<{ failed: boolean; failure: unknown }> {
    const { client, caches } = this.#context;
    const claims = caches.of(resources.persistentvolumeclaims);
    try {
      await forEachConcurrently(plan.createClaims, async (template) => {
        try {
          const created = await client.create(resources.persistentvolumeclaims, template, { signal: sync.signal });
          const { name, resourceVersion } = created.metadata;
          this.#controller.ownWrites.wrote(sync.key, claims, resourceVersion);
          sync.done.push({ verb: 'create', key: `persistentvolumeclaims/${objectKey(created)}`, resourceVersion });
          const pod = plan.create.find(({ spec }) =>
            spec?.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === name),
          );
          const message = `create Claim ${name} Pod ${pod?.metadata?.name ?? ''} in StatefulSet ${set.metadata?.name} success`;
          this.#recorder.event(sync.regarding, 'Normal', 'SuccessfulCreate', message);
        } catch (error) {
          if (!isAlreadyExists(error)) throw error;
        }
      });
    } catch (error) {
      const message = `create Claim for StatefulSet ${set.metadata.name} failed error: ${errorMessage(error)}`;
      if (!isNamespaceTerminating(error)) this.#recorder.event(sync.regarding, 'Warning', 'FailedCreate', message);
      return { failed: true, failure: error };
    }
    return slowStart(plan.create.length, async (index) => {
      const pod = plan.create[index];
      if (pod !== undefined) await this.#pods.create(sync, pod);
    });
  }

  async #setClaimOwners(sync: SyncContext, name: string, patch: object): Promise<void> {
    const { client, caches } = this.#context;
    const namespace = sync.regarding.namespace ?? '';
    try {
      const written = await client.patch(resources.persistentvolumeclaims, name, patch, {
        namespace,
        signal: sync.signal,
      });
      const { resourceVersion } = written.metadata;
      this.#controller.ownWrites.wrote(sync.key, caches.of(resources.persistentvolumeclaims), resourceVersion);
      sync.done.push({ verb: 'set-owner', key: `persistentvolumeclaims/${namespace}/${name}`, resourceVersion });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  async #writeStatus(sync: SyncContext, set: Stored<StatefulSet>, status: StatefulSetStatus): Promise<void> {
    const options = { subresource: 'status', signal: sync.signal };
    const written = await this.#context.client.update(resources.statefulsets, { ...set, status }, options);
    const { resourceVersion } = written.metadata;
    this.#controller.ownWrites.wrote(sync.key, this.#sets, resourceVersion);
    sync.done.push({ verb: 'update-status', key: `statefulsets/${sync.key}`, resourceVersion });
  }
}
