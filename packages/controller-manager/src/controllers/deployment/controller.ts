// Upstream: pkg/controller/deployment/deployment_controller.go, syncDeployment.

import type { Stored } from '@wherry/api';
import {
  controllerOf,
  type Deployment,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  type Pod,
  type ReplicaSet,
  resources,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { confirmCanAdopt } from '../../clients/adoption.ts';
import { adoptionPatch, claim, type Owner, ownerOf, releasePatch } from '../../pods/ownership.ts';
import { forEachConcurrently } from '../../runtime/batches.ts';
import { BY_CONTROLLER, ORPHANS } from '../../runtime/caches.ts';
import { type ControllerContext, errorMessage, referenceTo } from '../../runtime/context.ts';
import type { Action } from '../../runtime/controller.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { REVISION } from './annotations.ts';
import type { DeploymentAction } from './draft.ts';
import { type DeploymentPlan, planDeployment } from './plan.ts';
import { sameTemplate } from './replica-sets.ts';
import { planRollback, type Rollback } from './rollback.ts';
import { withCondition } from './status.ts';

export function startDeployments(context: ControllerContext): void {
  new DeploymentReconciler(context).start();
}

/** The state of one reconcile. */
interface DeploymentSync {
  readonly key: string;
  readonly deployment: Deployment;
  readonly owner: Owner;
  readonly signal: AbortSignal;
  readonly done: Action[];
}

class DeploymentReconciler {
  readonly #context: ControllerContext;
  readonly #deployments: Informer<Deployment>;
  readonly #replicaSets: Informer<Stored<ReplicaSet>>;
  readonly #pods: Informer<Stored<Pod>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#deployments = context.caches.of(resources.deployments);
    this.#replicaSets = context.caches.of(resources.replicasets);
    this.#pods = context.caches.pods;
    this.#controller = new Controller(context, 'deployment-controller');
    this.#recorder = context.recorder('deployment-controller');
  }

  start(): void {
    this.#controller.watchPrimary(this.#deployments);
    this.#controller.watch(this.#replicaSets, (change) =>
      ownerKeys(change, 'Deployment', this.#deployments, (deployment) => deployment.spec?.selector),
    );
    // Recreate waits until the last old pod is deleted, which the ReplicaSet's status does not show.
    this.#controller.watch(this.#pods, (change) =>
      change.kind === 'deleted' ? [this.#recreateKeyOf(change.object)] : [],
    );
    const caches = [this.#deployments, this.#replicaSets, this.#pods];
    this.#controller.run(this.#context.options.concurrent.deployment, caches, (key, signal) =>
      this.#reconcile(key, signal),
    );
  }

  #recreateKeyOf(pod: Stored<Pod>): string | undefined {
    const owner = controllerOf(pod.metadata);
    if (owner?.kind !== 'ReplicaSet') return undefined;
    const key = deploymentKeyOf(this.#replicaSets.get(`${pod.metadata.namespace ?? ''}/${owner.name}`));
    if (key === undefined) return undefined;
    return this.#deployments.get(key)?.spec?.strategy?.type === 'Recreate' ? key : undefined;
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const deployment = this.#deployments.get(key);
    if (deployment?.spec === undefined) {
      this.#controller.ownWrites.forget(key);
      return undefined;
    }
    const owner = ownerOf('apps/v1', 'Deployment', deployment);
    const sync: DeploymentSync = { key, deployment, owner, signal, done: [] };
    const claimed = claim(owner, deployment.spec.selector, [
      ...this.#replicaSets.byIndex(BY_CONTROLLER, owner.uid),
      ...this.#replicaSets.byIndex(ORPHANS, owner.namespace),
    ]);
    if (claimed.adopt.length + claimed.release.length > 0) {
      await this.#adoptAndRelease(sync, claimed.adopt, claimed.release);
      this.#controller.logPlan(
        key,
        [deployment, ...claimed.adopt, ...claimed.release],
        'adopting or releasing objects to match the selector',
        sync.done,
      );
      this.#controller.queue.add(key);
      return undefined;
    }
    const rollback = planRollback(deployment, claimed.owned);
    if (rollback !== undefined && !owner.deleting && deployment.spec.paused !== true) {
      await this.#rollBack(sync, rollback);
      this.#controller.logPlan(key, [deployment, ...claimed.owned], rollback.event.message, sync.done);
      return undefined;
    }
    const nowMs = this.#context.clock.now();
    const plan = planDeployment({
      deployment,
      owner,
      replicaSets: claimed.owned,
      podsOf: (replicaSet) => this.#pods.byIndex(BY_CONTROLLER, replicaSet.metadata?.uid ?? ''),
      nowMs,
      now: rfc3339(nowMs),
    });
    const regarding = referenceTo('apps/v1', 'Deployment', deployment);
    for (const event of plan.events) this.#recorder.event(regarding, event.type, event.reason, event.message);
    try {
      for (const action of plan.actions) {
        if (!(await this.#act(sync, action))) break;
        const event = action.kind === 'delete' ? undefined : action.event;
        if (event !== undefined) this.#recorder.event(regarding, event.type, event.reason, event.message);
      }
      if (sync.done.at(-1)?.verb !== 'collide') await this.#writeStatus(sync, plan);
    } finally {
      this.#controller.logPlan(key, [deployment, ...claimed.owned], plan.why, sync.done);
    }
    return plan.requeueAfterMs === undefined ? undefined : { requeueAfterMs: plan.requeueAfterMs };
  }

  async #rollBack(sync: DeploymentSync, { deployment, event }: Rollback): Promise<void> {
    const written = await this.#context.client.update(resources.deployments, deployment, { signal: sync.signal });
    const resourceVersion = written.metadata.resourceVersion;
    this.#controller.ownWrites.wrote(sync.key, this.#deployments, resourceVersion);
    sync.done.push({ verb: 'rollback', key: `deployments/${sync.key}`, resourceVersion });
    const regarding = referenceTo('apps/v1', 'Deployment', sync.deployment);
    this.#recorder.event(regarding, event.type, event.reason, event.message);
  }

  async #adoptAndRelease(
    sync: DeploymentSync,
    adopt: readonly Stored<ReplicaSet>[],
    release: readonly Stored<ReplicaSet>[],
  ): Promise<void> {
    const { client } = this.#context;
    const { owner, signal } = sync;
    if (adopt.length > 0) await confirmCanAdopt(client, resources.deployments, owner, signal);
    await forEachConcurrently(adopt, (set) =>
      this.#patch(sync, set, 'adopt', adoptionPatch(owner, set.metadata.uid), 'strategic'),
    );
    await forEachConcurrently(release, (set) =>
      this.#patch(sync, set, 'release', releasePatch([owner.uid], set.metadata.uid), 'strategic'),
    );
  }

  /** @returns false if the rest of the plan must be dropped */
  async #act(sync: DeploymentSync, action: DeploymentAction): Promise<boolean> {
    switch (action.kind) {
      case 'create':
        return this.#create(sync, action.replicaSet);
      case 'update': {
        const { replicas, minReadySeconds, annotations } = action;
        const spec = {
          ...(replicas !== undefined && { replicas }),
          ...(minReadySeconds !== undefined && { minReadySeconds }),
        };
        const current = this.#replicaSets.get(objectKey(action.replicaSet));
        // The resourceVersion makes the patch conflict with a concurrent resize. Prefer one that this reconcile wrote.
        const resourceVersion = this.#versionOf(sync, action.replicaSet) ?? current?.metadata?.resourceVersion;
        const patch = { metadata: { resourceVersion, annotations }, spec };
        await this.#patch(sync, action.replicaSet, replicas === undefined ? 'update' : 'scale', patch, 'merge');
        return true;
      }
      case 'delete': {
        const { name = '', namespace = '', uid = '' } = action.replicaSet.metadata ?? {};
        try {
          const options = { namespace, preconditions: { uid }, signal: sync.signal };
          await this.#context.client.delete(resources.replicasets, name, options);
        } catch (error) {
          if (!isNotFound(error)) throw error;
        }
        this.#controller.ownWrites.deleted(sync.key, this.#replicaSets, objectKey(action.replicaSet), uid);
        sync.done.push({ verb: 'delete', key: keyOf(action.replicaSet) });
        return true;
      }
    }
  }

  #versionOf(sync: DeploymentSync, replicaSet: ReplicaSet): string | undefined {
    return sync.done.findLast(({ key }) => key === keyOf(replicaSet))?.resourceVersion;
  }

  async #create(sync: DeploymentSync, replicaSet: ReplicaSet): Promise<boolean> {
    const { client } = this.#context;
    try {
      const created = await client.create(resources.replicasets, replicaSet, { signal: sync.signal });
      this.#wrote(sync, 'create', created);
      return true;
    } catch (error) {
      if (isAlreadyExists(error)) return this.#resolveCollision(sync, replicaSet);
      if (!isNamespaceTerminating(error)) await this.#reportFailedCreate(sync, replicaSet, error);
      throw error;
    }
  }

  /**
   * Handles AlreadyExists. If the ReplicaSet is ours, the cache is only behind. Otherwise it is a hash collision, and
   * collisionCount is incremented to change the hash.
   */
  async #resolveCollision(sync: DeploymentSync, replicaSet: ReplicaSet): Promise<boolean> {
    const { client } = this.#context;
    const { name = '', namespace = '' } = replicaSet.metadata ?? {};
    const existing = await client.get(resources.replicasets, name, { namespace, signal: sync.signal });
    const ours = controllerOf(existing.metadata)?.uid === sync.owner.uid;
    if (ours && sameTemplate(existing.spec?.template, replicaSet.spec?.template)) {
      this.#controller.ownWrites.wrote(sync.key, this.#replicaSets, existing.metadata.resourceVersion);
      this.#controller.queue.add(sync.key);
    } else {
      const status = sync.deployment.status ?? {};
      await this.#putStatus(sync, {
        ...sync.deployment,
        status: { ...status, collisionCount: (status.collisionCount ?? 0) + 1 },
      });
    }
    sync.done.push({ verb: 'collide', key: keyOf(existing), resourceVersion: existing.metadata.resourceVersion });
    return false;
  }

  async #reportFailedCreate(sync: DeploymentSync, replicaSet: ReplicaSet, error: unknown): Promise<void> {
    const message = `Failed to create new replica set "${replicaSet.metadata?.name}": ${errorMessage(error)}`;
    const reason = 'ReplicaSetCreateError';
    this.#recorder.event(referenceTo('apps/v1', 'Deployment', sync.deployment), 'Warning', reason, message);
    if (sync.deployment.spec?.progressDeadlineSeconds === undefined) return;
    const conditions = withCondition(
      sync.deployment.status?.conditions ?? [],
      { type: 'Progressing', status: 'False', reason, message },
      rfc3339(this.#context.clock.now()),
    );
    if (conditions === sync.deployment.status?.conditions) return;
    await this.#putStatus(sync, { ...sync.deployment, status: { ...sync.deployment.status, conditions } });
  }

  async #patch(
    sync: DeploymentSync,
    set: ReplicaSet,
    verb: string,
    patch: object,
    type: 'merge' | 'strategic',
  ): Promise<void> {
    const { name = '', namespace = '' } = set.metadata ?? {};
    const options = { namespace, type, signal: sync.signal };
    this.#wrote(sync, verb, await this.#context.client.patch(resources.replicasets, name, patch, options));
  }

  #wrote(sync: DeploymentSync, verb: string, written: Stored<ReplicaSet>): void {
    const resourceVersion = written.metadata.resourceVersion;
    this.#controller.ownWrites.wrote(sync.key, this.#replicaSets, resourceVersion);
    sync.done.push({ verb, key: keyOf(written), resourceVersion });
  }

  async #writeStatus(sync: DeploymentSync, plan: DeploymentPlan): Promise<void> {
    if (plan.status === undefined) return;
    const { metadata } = sync.deployment;
    const annotations = { ...metadata?.annotations, ...(plan.revision !== undefined && { [REVISION]: plan.revision }) };
    await this.#putStatus(sync, { ...sync.deployment, metadata: { ...metadata, annotations }, status: plan.status });
  }

  /** Also writes the revision annotation: a Deployment's status subresource accepts annotations. */
  async #putStatus(sync: DeploymentSync, deployment: Deployment): Promise<void> {
    const options = { subresource: 'status', signal: sync.signal };
    const written = await this.#context.client.update(resources.deployments, deployment, options);
    const resourceVersion = written.metadata.resourceVersion;
    this.#controller.ownWrites.wrote(sync.key, this.#deployments, resourceVersion);
    sync.done.push({ verb: 'update-status', key: `deployments/${sync.key}`, resourceVersion });
  }
}

function keyOf(replicaSet: ReplicaSet): string {
  return `replicasets/${objectKey(replicaSet)}`;
}

function deploymentKeyOf(replicaSet: ReplicaSet | undefined): string | undefined {
  const owner = controllerOf(replicaSet?.metadata);
  return owner?.kind === 'Deployment' ? `${replicaSet?.metadata?.namespace ?? ''}/${owner.name}` : undefined;
}
