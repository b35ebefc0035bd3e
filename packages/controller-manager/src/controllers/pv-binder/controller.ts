// Upstream: pkg/controller/volume/persistentvolume/pv_controller.go.

import {
  type ApiObject,
  claimClass,
  defaultClassName,
  ignoreErrors,
  isConflict,
  isNotFound,
  isPodTerminal,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Resource,
  resources,
  type Stored,
} from '@wherry/api';
import type { Change, EventRecorder, Informer, Outcome } from '@wherry/client';
import { countVolumesAtScrape } from '../../metrics/volumes.ts';
import { BY_CLAIM, BY_VOLUME, claimRefKeys } from '../../runtime/caches.ts';
import { type ControllerContext, recordEvents, referenceTo } from '../../runtime/context.ts';
import type { Controller } from '../../runtime/controller.ts';
import type { Sync } from '../../runtime/sync.ts';
import type { PlannedEvent } from '../../status/events.ts';
import {
  boundClaim,
  boundStatus,
  type ClaimPlan,
  planClaim,
  provisionerAnnotations,
  unboundStatus,
} from './claim-plan.ts';
import { claimedVolume, planVolume, unclaimedVolume, type VolumePhase } from './volume-plan.ts';
import { RELATED_CHANGE, RESYNC } from './waits.ts';

const VOLUME = 'volume ';
const { persistentvolumes, persistentvolumeclaims } = resources;

/**
 * Binds claims to volumes. Keys are claim keys, or volume names with a prefix. There is one worker, because two could
 * bind one volume to two claims.
 */
export function startPvBinder(context: ControllerContext): void {
  new PvBinder(context).start();
}

class PvBinder {
  readonly #context: ControllerContext;
  readonly #controller: Controller;
  readonly #claims: Informer<Stored<PersistentVolumeClaim>>;
  readonly #volumes: Informer<Stored<PersistentVolume>>;
  readonly #recorder: EventRecorder;
  /** Volumes that were just bound, which the cache still shows as available. */
  readonly #taken = new Set<string>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#controller = context.controller;
    this.#claims = context.caches.of(resources.persistentvolumeclaims);
    this.#volumes = context.caches.of(resources.persistentvolumes);
    this.#recorder = context.recorder('persistentvolume-controller');
  }

  start(): void {
    const { caches } = this.#context;
    countVolumesAtScrape(this.#context);
    const classes = caches.of(resources.storageclasses);
    // A claim and a volume each name the other, and either name can be wrong. So a change queues all that name the object.
    const ofClaim = ({ key }: Change<Stored<PersistentVolumeClaim>>) => [
      key,
      ...this.#volumes.byIndex(BY_CLAIM, key).map(({ metadata }) => VOLUME + metadata.name),
    ];
    const ofVolume = ({ kind, key, object }: Change<Stored<PersistentVolume>>) => {
      if (object.spec?.claimRef !== undefined || kind === 'deleted') {
        this.#taken.delete(key);
      }
      // The bound claim is first, so that it takes back a volume whose claimRef was removed.
      const naming = this.#claims.byIndex(BY_VOLUME, key).map(objectKey);
      return [...naming, VOLUME + key, ...claimRefKeys(object), ...this.#waitingClaims(object)];
    };
    // Upstream queues only the object itself, and its counterpart if it is deleted. The others wait for the resync.
    this.#controller.watch(this.#claims, ofClaim, (key, change) =>
      key === change.key || change.kind === 'deleted' ? 0 : this.#indirectDelayMs(),
    );
    this.#controller.watch(this.#volumes, ofVolume, (key, change) =>
      key === VOLUME + change.key || change.kind === 'deleted' ? 0 : this.#indirectDelayMs(),
    );
    this.#controller.watch(
      classes,
      () => this.#unbound().map(objectKey),
      () => this.#indirectDelayMs(),
    );
    const all = [this.#claims, this.#volumes, classes, caches.pods];
    this.#controller.run(all, async (key, sync) => {
      try {
        if (key.startsWith(VOLUME)) {
          return await this.#reconcileVolume(key.slice(VOLUME.length), sync);
        }
        return await this.#reconcileClaim(key, sync);
      } catch (error) {
        // Another writer changed the object; retry once the cache has caught up.
        if (isConflict(error)) {
          return { requeueAfterMs: 100 };
        }
        if (isNotFound(error)) {
          return undefined;
        }
        // The resync comes also while the back-off of a failed sync is longer.
        const { requeueAfterMs } = this.#atResync();
        if (requeueAfterMs !== undefined) {
          this.#controller.queue.addAfter(key, requeueAfterMs);
        }
        throw error;
      }
    });
  }

  #indirectDelayMs(): number {
    return this.#context.lengthOf(RELATED_CHANGE, this.#atResync().requeueAfterMs ?? 0);
  }

  #atResync(): Outcome {
    const ms = this.#context.options.claimBinderSyncPeriodMs;
    return { requeueAfterMs: this.#controller.untilTickMs(ms), waitsFor: { ...RESYNC, ms } };
  }

  #unbound(): readonly Stored<PersistentVolumeClaim>[] {
    return this.#claims.list().filter(({ spec }) => !spec?.volumeName);
  }

  /** The keys of the unbound claims that an available volume may satisfy. */
  #waitingClaims({ status, spec }: Stored<PersistentVolume>): readonly string[] {
    if (status?.phase !== 'Available' || spec?.claimRef !== undefined) {
      return [];
    }
    return this.#unbound()
      .filter((claim) => claimClass(claim) === (spec?.storageClassName ?? ''))
      .map(objectKey);
  }

  async #reconcileClaim(key: string, sync: Sync) {
    const claim = this.#claims.get(key);
    if (claim === undefined) {
      return undefined;
    }
    const { caches } = this.#context;
    const plan = planClaim({
      claim,
      volume: (name) => this.#volumes.get(name),
      volumes: this.#volumes.list(),
      taken: this.#taken,
      storageClass: (name) => caches.of(resources.storageclasses).get(name),
      defaultClass: () => defaultClassName('StorageClass', caches.of(resources.storageclasses).list()),
      waitingPods: () =>
        caches.pods
          .byIndex(BY_CLAIM, key)
          .filter((pod) => !pod.spec?.nodeName && !isPodTerminal(pod))
          .map((pod) => pod.metadata.name),
    });
    await this.#actOnClaim(sync, claim, plan);
    sync.logPlan([claim], `claim: ${plan.kind}`);
    return plan.kind === 'wait' || plan.kind === 'provision' ? this.#atResync() : undefined;
  }

  async #actOnClaim(sync: Sync, claim: Stored<PersistentVolumeClaim>, plan: ClaimPlan): Promise<void> {
    switch (plan.kind) {
      case 'none':
        return;
      case 'bind':
        return this.#bind(sync, claim, plan.volume);
      case 'assign-class': {
        const spec = { ...claim.spec, storageClassName: plan.storageClass };
        await sync.update(persistentvolumeclaims, { ...claim, spec }, plan.kind);
        return;
      }
      case 'provision': {
        const annotations = provisionerAnnotations(claim, plan.provisioner);
        this.#recordEvent(persistentvolumeclaims, claim, plan.event);
        if (annotations === undefined) {
          return;
        }
        const metadata = { ...claim.metadata, annotations: { ...claim.metadata.annotations, ...annotations } };
        await sync.update(persistentvolumeclaims, { ...claim, metadata }, plan.kind);
        return;
      }
      case 'wait':
      case 'lost': {
        const status = unboundStatus(claim, plan.kind === 'lost' ? 'Lost' : 'Pending');
        if (plan.event !== undefined && (plan.kind === 'wait' || status !== undefined)) {
          this.#recordEvent(persistentvolumeclaims, claim, plan.event);
        }
        if (status !== undefined) {
          await sync.updateStatus(persistentvolumeclaims, { ...claim, status }, plan.kind);
        }
      }
    }
  }

  /**
   * Writes the volume first: a half-finished binding can be completed, but two claims on one volume cannot be repaired.
   */
  async #bind(sync: Sync, claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): Promise<void> {
    const { name } = volume.metadata;
    let boundVolume = volume;
    const claimed = claimedVolume(volume, claim);
    if (claimed !== undefined) {
      this.#taken.add(name);
      try {
        boundVolume = await sync.update(persistentvolumes, claimed, 'bind');
      } catch (error) {
        this.#taken.delete(name);
        throw error;
      }
    }
    if (boundVolume.status?.phase !== 'Bound') {
      const status = { ...withoutReason(boundVolume.status), phase: 'Bound' };
      boundVolume = await sync.updateStatus(persistentvolumes, { ...boundVolume, status });
    }
    const bound = boundClaim(claim, name);
    const current = bound === undefined ? claim : await sync.update(persistentvolumeclaims, bound, 'bind');
    const status = boundStatus(current, boundVolume);
    if (status !== undefined) {
      await sync.updateStatus(persistentvolumeclaims, { ...current, status });
    }
  }

  async #reconcileVolume(name: string, sync: Sync) {
    const volume = this.#volumes.get(name);
    if (volume === undefined) {
      return undefined;
    }
    const claim = await this.#findClaim(sync, volume);
    const plan = planVolume(volume, claim);
    switch (plan.kind) {
      case 'sync-claim':
        if (claim !== undefined) {
          this.#controller.queue.add(objectKey(claim));
        }
        return undefined;
      case 'mismatch':
        this.#recordEvent(persistentvolumes, volume, plan.forVolume);
        if (claim !== undefined) {
          this.#recordEvent(persistentvolumeclaims, claim, plan.forClaim);
        }
        return this.#atResync();
      case 'unbind':
        await sync.update(persistentvolumes, unclaimedVolume(volume), 'unbind');
        sync.logPlan([volume], 'the claim is bound to another volume');
        return undefined;
      case 'phase':
        await this.#setPhase(sync, volume, plan.phase, plan.event);
        return undefined;
    }
  }

  async #setPhase(sync: Sync, volume: PersistentVolume, phase: VolumePhase, event?: PlannedEvent): Promise<void> {
    const now = volume.status?.phase;
    // A Failed volume stays Failed until an administrator intervenes.
    if (now === phase || (phase === 'Released' && now === 'Failed')) {
      return;
    }
    const status = { ...withoutReason(volume.status), phase, ...(event !== undefined && { message: event.message }) };
    await sync.updateStatus(persistentvolumes, { ...volume, status });
    if (event !== undefined) {
      this.#recordEvent(persistentvolumes, volume, event);
    }
    sync.logPlan([volume], `the volume is ${phase.toLowerCase()}`);
  }

  /**
   * The claim that the volume is bound to. Its absence is confirmed with the API server, because that can delete data.
   */
  async #findClaim(sync: Sync, { spec }: PersistentVolume): Promise<Stored<PersistentVolumeClaim> | undefined> {
    const { namespace = '', name = '', uid } = spec?.claimRef ?? {};
    if (!uid) {
      return undefined;
    }
    const cached = this.#claims.get(`${namespace}/${name}`);
    if (cached?.metadata.uid === uid) {
      return cached;
    }
    const live = await sync.context.client
      .get(persistentvolumeclaims, name, { namespace, signal: sync.signal })
      .catch(ignoreErrors(isNotFound));
    return live?.metadata.uid === uid ? live : undefined;
  }

  #recordEvent(resource: Resource, object: ApiObject, event: PlannedEvent): void {
    recordEvents(this.#recorder, referenceTo(resource, object), [event]);
  }
}

/** Drops the reason and message of the previous phase. */
function withoutReason(status: PersistentVolume['status']): NonNullable<PersistentVolume['status']> {
  const { reason: _reason, message: _message, ...rest } = status ?? {};
  return rest;
}
