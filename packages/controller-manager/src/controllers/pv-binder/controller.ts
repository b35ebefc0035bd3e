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
import type { EventRecorder, Informer, PlanRecord } from '@wherry/client';
import { BY_CLAIM } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import {
  boundClaim,
  boundStatus,
  type ClaimPlan,
  planClaim,
  provisionerAnnotations,
  type StorageEvent,
  unboundStatus,
} from './claim-plan.ts';
import { newestDefaultClass } from './default-class.ts';
import { claimedVolume, planVolume, unclaimedVolume, type VolumePhase } from './volume-plan.ts';

/** Upstream's --pvclaimbinder-sync-period: what waits is looked at, and its events told, this often. */
const syncMs = 15_000;
const VOLUME = 'volume ';

/**
 * Joins claims and volumes. Keys are claims, and volumes with a prefix; one worker, since two would give one volume to two
 * claims.
 */
export function startPvBinder(context: ControllerContext): void {
  new PvBinder(context).start();
}

class PvBinder {
  readonly #context: ControllerContext;
  readonly #keyed: Keyed;
  readonly #claims: Informer<PersistentVolumeClaim>;
  readonly #volumes: Informer<PersistentVolume>;
  readonly #recorder: EventRecorder;
  /** Volumes given away that the cache still shows as free. */
  readonly #taken = new Set<string>();

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#keyed = new Keyed(context, 'persistentvolume-binder-controller');
    this.#claims = context.caches.of(resources.persistentvolumeclaims);
    this.#volumes = context.caches.of(resources.persistentvolumes);
    this.#recorder = context.recorder('persistentvolume-controller');
  }

  start(): void {
    const { caches } = this.#context;
    const classes = caches.of(resources.storageclasses);
    this.#keyed.follow(this.#claims, ({ kind, key, object }) =>
      // A claim that is gone leaves its volume behind.
      kind === 'deleted' && object.spec?.volumeName ? [key, VOLUME + object.spec.volumeName] : [key],
    );
    this.#keyed.follow(this.#volumes, ({ kind, key, object }) => {
      const { namespace, name } = object.spec?.claimRef ?? {};
      if (object.spec?.claimRef !== undefined || kind === 'deleted') this.#taken.delete(key);
      return [VOLUME + key, ...(name === undefined ? this.#waitingClaims(object) : [`${namespace ?? ''}/${name}`])];
    });
    this.#keyed.follow(classes, ({ kind, key }) =>
      kind === 'deleted'
        ? []
        : this.#unbound().flatMap((claim) => (claimClass(claim) === key ? [objectKey(claim)] : [])),
    );
    const all = [anyCache(this.#claims), anyCache(this.#volumes), anyCache(classes), anyCache(caches.pods)];
    this.#keyed.run(1, all, async (key, signal) => {
      try {
        if (key.startsWith(VOLUME)) return await this.#reconcileVolume(key.slice(VOLUME.length), signal);
        return await this.#reconcileClaim(key, signal);
      } catch (error) {
        // Somebody else has changed it: the caches will show it, and bring the key back.
        if (isConflict(error)) return { requeueAfterMs: 100 };
        if (isNotFound(error)) return undefined;
        throw error;
      }
    });
  }

  #unbound(): readonly PersistentVolumeClaim[] {
    return this.#claims.list().filter(({ spec }) => !spec?.volumeName);
  }

  /** A free volume may be what claims without one have waited for. */
  #waitingClaims({ status, spec }: PersistentVolume): readonly string[] {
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
          .map((pod) => pod.metadata?.name ?? ''),
    });
    const done = await this.#actOnClaim(key, claim, plan, signal);
    this.#keyed.acted(key, [claim], `claim: ${plan.kind}`, done);
    return plan.kind === 'wait' || plan.kind === 'provision' ? { requeueAfterMs: syncMs } : undefined;
  }

  async #actOnClaim(
    key: string,
    claim: PersistentVolumeClaim,
    plan: ClaimPlan,
    signal: AbortSignal,
  ): Promise<PlanRecord['actions']> {
    const { client } = this.#context;
    const { namespace = '', name = '' } = claim.metadata ?? {};
    const patch = (body: object) =>
      client.patch(resources.persistentvolumeclaims, name, body, { namespace, signal }).then((written) => {
        this.#keyed.own.wrote(key, this.#claims, written.metadata?.resourceVersion);
        return written;
      });
    const wrote = (written: ApiObject) => [
      { verb: plan.kind, key: `persistentvolumeclaims/${key}`, resourceVersion: written.metadata?.resourceVersion },
    ];
    switch (plan.kind) {
      case 'bind':
        return this.#bind(key, claim, plan.volume, signal);
      case 'assign-class':
        return wrote(await patch({ spec: { storageClassName: plan.storageClass } }));
      case 'provision': {
        const annotations = provisionerAnnotations(claim, plan.provisioner);
        this.#tell('PersistentVolumeClaim', claim, plan.event);
        const done = annotations === undefined ? [] : wrote(await patch({ metadata: { annotations } }));
        return done;
      }
      case 'wait':
      case 'lost': {
        const status = unboundStatus(claim, plan.kind === 'lost' ? 'Lost' : 'Pending');
        if (plan.event !== undefined && (plan.kind === 'wait' || status !== undefined)) {
          this.#tell('PersistentVolumeClaim', claim, plan.event);
        }
        if (status === undefined) return [];
        const written = await this.#writeStatus(resources.persistentvolumeclaims, { ...claim, status }, signal);
        this.#keyed.own.wrote(key, this.#claims, written.metadata?.resourceVersion);
        return wrote(written);
      }
    }
  }

  /** The volume first: a claim without its volume can be repaired, a volume with two claims cannot. */
  async #bind(
    key: string,
    claim: PersistentVolumeClaim,
    volume: PersistentVolume,
    signal: AbortSignal,
  ): Promise<PlanRecord['actions']> {
    const { client } = this.#context;
    const done: PlanRecord['actions'][number][] = [];
    const note = <T extends ApiObject>(resource: Resource<T>, cache: Informer<T>, written: T, verb: string): T => {
      const { resourceVersion } = written.metadata ?? {};
      this.#keyed.own.wrote(key, cache, resourceVersion);
      done.push({ verb, key: `${resource.resource}/${objectKey(written)}`, resourceVersion });
      return written;
    };
    const { persistentvolumes, persistentvolumeclaims } = resources;
    const name = volume.metadata?.name ?? '';
    let partner = volume;
    const claimed = claimedVolume(volume, claim);
    if (claimed !== undefined) {
      this.#taken.add(name);
      try {
        partner = note(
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
    if (partner.status?.phase !== 'Bound') {
      const status = { ...withoutReason(partner.status), phase: 'Bound' };
      const written = await this.#writeStatus(persistentvolumes, { ...partner, status }, signal);
      partner = note(persistentvolumes, this.#volumes, written, 'update-status');
    }
    const bound = boundClaim(claim, name);
    let current = claim;
    if (bound !== undefined) {
      const written = await client.update(persistentvolumeclaims, bound, { signal });
      current = note(persistentvolumeclaims, this.#claims, written, 'bind');
    }
    const status = boundStatus(current, partner);
    if (status !== undefined) {
      const written = await this.#writeStatus(persistentvolumeclaims, { ...current, status }, signal);
      note(persistentvolumeclaims, this.#claims, written, 'update-status');
    }
    return done;
  }

  async #reconcileVolume(name: string, signal: AbortSignal) {
    const volume = this.#volumes.get(name);
    if (volume === undefined) return undefined;
    const claim = await this.#claimOf(volume, signal);
    const plan = planVolume(volume, claim);
    const key = VOLUME + name;
    const { persistentvolumes } = resources;
    switch (plan.kind) {
      case 'look-at-claim':
        if (claim !== undefined) this.#keyed.queue.add(objectKey(claim));
        return undefined;
      case 'mismatch':
        this.#tell('PersistentVolume', volume, plan.forVolume);
        if (claim !== undefined) this.#tell('PersistentVolumeClaim', claim, plan.forClaim);
        return { requeueAfterMs: syncMs };
      case 'unbind': {
        const written = await this.#context.client.update(persistentvolumes, unclaimedVolume(volume), { signal });
        this.#wroteVolume(key, volume, written, 'its claim has another volume', 'unbind');
        return undefined;
      }
      case 'phase':
        await this.#setPhase(key, volume, plan.phase, plan.event, signal);
        return undefined;
    }
  }

  async #setPhase(
    key: string,
    volume: PersistentVolume,
    phase: VolumePhase,
    event: StorageEvent | undefined,
    signal: AbortSignal,
  ): Promise<void> {
    const now = volume.status?.phase;
    // What has failed says so until somebody has seen to it.
    if (now === phase || (phase === 'Released' && now === 'Failed')) return;
    const status = { ...withoutReason(volume.status), phase, ...(event !== undefined && { message: event.message }) };
    const written = await this.#writeStatus(resources.persistentvolumes, { ...volume, status }, signal);
    if (event !== undefined) this.#tell('PersistentVolume', volume, event);
    this.#wroteVolume(key, volume, written, `it is ${phase.toLowerCase()}`, 'update-status');
  }

  #wroteVolume(key: string, volume: PersistentVolume, written: PersistentVolume, why: string, verb: string): void {
    const { name = '', resourceVersion } = written.metadata ?? {};
    this.#keyed.own.wrote(key, this.#volumes, resourceVersion);
    this.#keyed.acted(key, [volume], why, [{ verb, key: `persistentvolumes/${name}`, resourceVersion }]);
  }

  /** The claim that the volume was bound to. That it is gone only the server can say: data may depend on it. */
  async #claimOf({ spec }: PersistentVolume, signal: AbortSignal): Promise<PersistentVolumeClaim | undefined> {
    const { namespace = '', name = '', uid } = spec?.claimRef ?? {};
    if (!uid) return undefined;
    const cached = this.#claims.get(`${namespace}/${name}`);
    if (cached?.metadata?.uid === uid) return cached;
    try {
      const current = await this.#context.client.get(resources.persistentvolumeclaims, name, { namespace, signal });
      return current.metadata?.uid === uid ? current : undefined;
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  #writeStatus<T extends ApiObject>(resource: Resource<T>, object: T, signal: AbortSignal): Promise<T> {
    return this.#context.client.update(resource, object, { subresource: 'status', signal });
  }

  #tell(kind: string, object: ApiObject, { type, reason, message }: StorageEvent): void {
    this.#recorder.event(referenceTo('v1', kind, object), type, reason, message);
  }
}

/** Reason and message belong to the phase before. */
function withoutReason(status: PersistentVolume['status']): NonNullable<PersistentVolume['status']> {
  const { reason: _reason, message: _message, ...rest } = status ?? {};
  return rest;
}
