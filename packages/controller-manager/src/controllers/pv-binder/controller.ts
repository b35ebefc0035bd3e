// Upstream: pkg/controller/volume/persistentvolume/pv_controller.go.

import type { Stored } from '@wherry/api';
import {
  type ApiObject,
  claimClass,
  isConflict,
  isNotFound,
  isPodTerminal,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Resource,
  resources,
} from '@wherry/api';
import type { EventRecorder, Informer } from '@wherry/client';
import { BY_CLAIM } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Action } from '../../runtime/controller.ts';
import { Controller } from '../../runtime/controller.ts';
import type { PlannedEvent } from '../../status/events.ts';
import {
  boundClaim,
  boundStatus,
  type ClaimPlan,
  planClaim,
  provisionerAnnotations,
  unboundStatus,
} from './claim-plan.ts';
import { newestDefaultClass } from './default-class.ts';
import { claimedVolume, planVolume, unclaimedVolume, type VolumePhase } from './volume-plan.ts';

/** Upstream's --pvclaimbinder-sync-period: how often pending claims are retried and their events repeated. */
const SYNC_PERIOD_MS = 15_000;
const VOLUME = 'volume ';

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
    this.#controller = new Controller(context, 'persistentvolume-binder-controller');
    this.#claims = context.caches.of(resources.persistentvolumeclaims);
    this.#volumes = context.caches.of(resources.persistentvolumes);
    this.#recorder = context.recorder('persistentvolume-controller');
  }

  start(): void {
    const { caches } = this.#context;
    const classes = caches.of(resources.storageclasses);
    this.#controller.watch(this.#claims, ({ kind, key, object }) =>
      // The volume of a deleted claim must be released.
      kind === 'deleted' && object.spec?.volumeName ? [key, VOLUME + object.spec.volumeName] : [key],
    );
    this.#controller.watch(this.#volumes, ({ kind, key, object }) => {
      const { namespace, name } = object.spec?.claimRef ?? {};
      if (object.spec?.claimRef !== undefined || kind === 'deleted') this.#taken.delete(key);
      return [VOLUME + key, ...(name === undefined ? this.#waitingClaims(object) : [`${namespace ?? ''}/${name}`])];
    });
    this.#controller.watch(classes, ({ kind, key }) =>
      kind === 'deleted'
        ? []
        : this.#unbound().flatMap((claim) => (claimClass(claim) === key ? [objectKey(claim)] : [])),
    );
    const all = [this.#claims, this.#volumes, classes, caches.pods];
    this.#controller.run(1, all, async (key, signal) => {
      try {
        if (key.startsWith(VOLUME)) return await this.#reconcileVolume(key.slice(VOLUME.length), signal);
        return await this.#reconcileClaim(key, signal);
      } catch (error) {
        // Another writer changed the object; retry once the cache has caught up.
        if (isConflict(error)) return { requeueAfterMs: 100 };
        if (isNotFound(error)) return undefined;
        throw error;
      }
    });
  }

  #unbound(): readonly Stored<PersistentVolumeClaim>[] {
    return this.#claims.list().filter(({ spec }) => !spec?.volumeName);
  }

  /** The keys of the unbound claims that an available volume may satisfy. */
  #waitingClaims({ status, spec }: Stored<PersistentVolume>): readonly string[] {
    if (status?.phase !== 'Available') return [];
    return this.#unbound()
      .filter((claim) => claimClass(claim) === (spec?.storageClassName ?? ''))
      .map(objectKey);
  }

  async #reconcileClaim(key: string, signal: AbortSignal) {
    const claim = this.#claims.get(key);
    if (claim === undefined) return undefined;
    const { caches } = this.#context;
    const plan = planClaim({
      claim,
      volume: (name) => this.#volumes.get(name),
      volumes: this.#volumes.list(),
      taken: this.#taken,
      storageClass: (name) => caches.of(resources.storageclasses).get(name),
      defaultClass: () => newestDefaultClass(caches.of(resources.storageclasses).list()),
      waitingPods: () =>
        caches.pods
          .byIndex(BY_CLAIM, key)
          .filter((pod) => !pod.spec?.nodeName && !isPodTerminal(pod))
          .map((pod) => pod.metadata.name),
    });
    const done = await this.#actOnClaim(key, claim, plan, signal);
    this.#controller.logPlan(key, [claim], `claim: ${plan.kind}`, done);
    return plan.kind === 'wait' || plan.kind === 'provision' ? { requeueAfterMs: SYNC_PERIOD_MS } : undefined;
  }

  async #actOnClaim(
    key: string,
    claim: Stored<PersistentVolumeClaim>,
    plan: ClaimPlan,
    signal: AbortSignal,
  ): Promise<readonly Action[]> {
    const { client } = this.#context;
    const { namespace = '', name } = claim.metadata;
    const patch = (body: object) =>
      client.patch(resources.persistentvolumeclaims, name, body, { namespace, signal }).then((written) => {
        this.#controller.ownWrites.wrote(key, this.#claims, written.metadata.resourceVersion);
        return written;
      });
    const wrote = (written: Stored) => [
      { verb: plan.kind, key: `persistentvolumeclaims/${key}`, resourceVersion: written.metadata.resourceVersion },
    ];
    switch (plan.kind) {
      case 'bind':
        return this.#bind(key, claim, plan.volume, signal);
      case 'assign-class':
        return wrote(await patch({ spec: { storageClassName: plan.storageClass } }));
      case 'provision': {
        const annotations = provisionerAnnotations(claim, plan.provisioner);
        this.#recordEvent('PersistentVolumeClaim', claim, plan.event);
        const done = annotations === undefined ? [] : wrote(await patch({ metadata: { annotations } }));
        return done;
      }
      case 'wait':
      case 'lost': {
        const status = unboundStatus(claim, plan.kind === 'lost' ? 'Lost' : 'Pending');
        if (plan.event !== undefined && (plan.kind === 'wait' || status !== undefined)) {
          this.#recordEvent('PersistentVolumeClaim', claim, plan.event);
        }
        if (status === undefined) return [];
        const written = await this.#writeStatus(resources.persistentvolumeclaims, { ...claim, status }, signal);
        this.#controller.ownWrites.wrote(key, this.#claims, written.metadata.resourceVersion);
        return wrote(written);
      }
    }
  }

  /**
   * Writes the volume first: a half-finished binding can be completed, but two claims on one volume cannot be repaired.
   */
  async #bind(
    key: string,
    claim: Stored<PersistentVolumeClaim>,
    volume: Stored<PersistentVolume>,
    signal: AbortSignal,
  ): Promise<readonly Action[]> {
    const { client } = this.#context;
    const done: Action[] = [];
    const recordWrite = <T extends ApiObject>(
      resource: Resource<T>,
      cache: Informer<T>,
      written: Stored<T>,
      verb: string,
    ): Stored<T> => {
      const { resourceVersion } = written.metadata;
      this.#controller.ownWrites.wrote(key, cache, resourceVersion);
      done.push({ verb, key: `${resource.resource}/${objectKey(written)}`, resourceVersion });
      return written;
    };
    const { persistentvolumes, persistentvolumeclaims } = resources;
    const name = volume.metadata.name;
    let boundVolume = volume;
    const claimed = claimedVolume(volume, claim);
    if (claimed !== undefined) {
      this.#taken.add(name);
      try {
        boundVolume = recordWrite(
          persistentvolumes,
          this.#volumes,
          await client.update(persistentvolumes, claimed, { signal }),
          'bind',
        );
      } catch (error) {
        this.#taken.delete(name);
        throw error;
      }
    }
    if (boundVolume.status?.phase !== 'Bound') {
      const status = { ...withoutReason(boundVolume.status), phase: 'Bound' };
      const written = await this.#writeStatus(persistentvolumes, { ...boundVolume, status }, signal);
      boundVolume = recordWrite(persistentvolumes, this.#volumes, written, 'update-status');
    }
    const bound = boundClaim(claim, name);
    let current = claim;
    if (bound !== undefined) {
      const written = await client.update(persistentvolumeclaims, bound, { signal });
      current = recordWrite(persistentvolumeclaims, this.#claims, written, 'bind');
    }
    const status = boundStatus(current, boundVolume);
    if (status !== undefined) {
      const written = await this.#writeStatus(persistentvolumeclaims, { ...current, status }, signal);
      recordWrite(persistentvolumeclaims, this.#claims, written, 'update-status');
    }
    return done;
  }

  async #reconcileVolume(name: string, signal: AbortSignal) {
    const volume = this.#volumes.get(name);
    if (volume === undefined) return undefined;
    const claim = await this.#findClaim(volume, signal);
    const plan = planVolume(volume, claim);
    const key = VOLUME + name;
    const { persistentvolumes } = resources;
    switch (plan.kind) {
      case 'sync-claim':
        if (claim !== undefined) this.#controller.queue.add(objectKey(claim));
        return undefined;
      case 'mismatch':
        this.#recordEvent('PersistentVolume', volume, plan.forVolume);
        if (claim !== undefined) this.#recordEvent('PersistentVolumeClaim', claim, plan.forClaim);
        return { requeueAfterMs: SYNC_PERIOD_MS };
      case 'unbind': {
        const written = await this.#context.client.update(persistentvolumes, unclaimedVolume(volume), { signal });
        this.#wroteVolume(key, volume, written, 'the claim is bound to another volume', 'unbind');
        return undefined;
      }
      case 'phase':
        await this.#setPhase(key, volume, plan.phase, plan.event, signal);
        return undefined;
    }
  }

  async #setPhase(
    key: string,
    volume: Stored<PersistentVolume>,
    phase: VolumePhase,
    event: PlannedEvent | undefined,
    signal: AbortSignal,
  ): Promise<void> {
    const now = volume.status?.phase;
    // A Failed volume stays Failed until an administrator intervenes.
    if (now === phase || (phase === 'Released' && now === 'Failed')) return;
    const status = { ...withoutReason(volume.status), phase, ...(event !== undefined && { message: event.message }) };
    const written = await this.#writeStatus(resources.persistentvolumes, { ...volume, status }, signal);
    if (event !== undefined) this.#recordEvent('PersistentVolume', volume, event);
    this.#wroteVolume(key, volume, written, `the volume is ${phase.toLowerCase()}`, 'update-status');
  }

  #wroteVolume(
    key: string,
    volume: Stored<PersistentVolume>,
    written: Stored<PersistentVolume>,
    why: string,
    verb: string,
  ): void {
    const { name, resourceVersion } = written.metadata;
    this.#controller.ownWrites.wrote(key, this.#volumes, resourceVersion);
    this.#controller.logPlan(key, [volume], why, [{ verb, key: `persistentvolumes/${name}`, resourceVersion }]);
  }

  /**
   * The claim that the volume is bound to. Its absence is confirmed with the API server, because that can delete data.
   */
  async #findClaim(
    { spec }: Stored<PersistentVolume>,
    signal: AbortSignal,
  ): Promise<Stored<PersistentVolumeClaim> | undefined> {
    const { namespace = '', name = '', uid } = spec?.claimRef ?? {};
    if (!uid) return undefined;
    const cached = this.#claims.get(`${namespace}/${name}`);
    if (cached?.metadata.uid === uid) return cached;
    try {
      const current = await this.#context.client.get(resources.persistentvolumeclaims, name, { namespace, signal });
      return current.metadata.uid === uid ? current : undefined;
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  #writeStatus<T extends ApiObject>(resource: Resource<T>, object: T, signal: AbortSignal): Promise<Stored<T>> {
    return this.#context.client.update(resource, object, { subresource: 'status', signal });
  }

  #recordEvent(kind: string, object: ApiObject, { type, reason, message }: PlannedEvent): void {
    this.#recorder.event(referenceTo('v1', kind, object), type, reason, message);
  }
}

/** Drops the reason and message of the previous phase. */
function withoutReason(status: PersistentVolume['status']): NonNullable<PersistentVolume['status']> {
  const { reason: _reason, message: _message, ...rest } = status ?? {};
  return rest;
}
