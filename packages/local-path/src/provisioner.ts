import {
  claimClass,
  ignoreErrors,
  isAlreadyExists,
  isConflict,
  isNotFound,
  objectKey,
  type PersistentVolume,
  resources,
  SELECTED_NODE,
  type StorageClass,
  type Stored,
} from '@wherry/api';
import { type ApiClient, type EventRecorder, type Informer, type Outcome, runWorkers, WorkQueue } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { planVolume } from './plan/deletion.ts';
import { type Claim, directoryName, FINALIZER, newVolume, planClaim, volumeName } from './plan/provisioning.ts';

/** The volumes' data. Both calls are idempotent. */
export interface Directories {
  /** @returns the directory's path */
  make(folder: string, name: string): Promise<string>;
  remove(path: string): Promise<void>;
}

export interface ProvisionerOptions {
  readonly client: ApiClient;
  readonly claims: Informer<Claim>;
  readonly volumes: Informer<Stored<PersistentVolume>>;
  readonly classes: Informer<StorageClass>;
  readonly events: EventRecorder;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  /** The provisioner name in StorageClasses. */
  readonly name: string;
  readonly folder: string;
  readonly directories: Directories;
  /** The nodes that share this process's file system; empty for all. */
  readonly nodes: readonly string[];
}

const VOLUME = 'volume ';
const WORKERS = 4;

/** Reconciles claims and volumes until its scope closes. Both share one queue, in which volume keys have a prefix. */
export class Provisioner {
  readonly #options: ProvisionerOptions;
  readonly #queue: WorkQueue;

  constructor(options: ProvisionerOptions) {
    this.#options = options;
    this.#queue = new WorkQueue(options.clock, { baseMs: 100, maxMs: 60_000 });
  }

  start(): void {
    const { claims, volumes, classes, scope, logger } = this.#options;
    claims.onChange(({ kind, key }) => {
      if (kind !== 'deleted') {
        this.#queue.add(key);
      }
    });
    volumes.onChange(({ kind, key }) => {
      if (kind !== 'deleted') {
        this.#queue.add(VOLUME + key);
      }
    });
    // Watches are independent, so a StorageClass may reach the cache after a claim that uses it.
    classes.onChange(({ key }) => {
      for (const claim of claims.list()) {
        if (claimClass(claim) === key) {
          this.#queue.add(objectKey(claim));
        }
      }
    });
    scope.run('start', async (signal) => {
      await Promise.all([claims, volumes, classes].map((informer) => informer.synced(signal)));
      const reconcile = (key: string, workerSignal: AbortSignal) => this.#reconcile(key, workerSignal);
      runWorkers({ name: 'local-path', queue: this.#queue, workers: WORKERS, scope, logger, reconcile });
    });
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    try {
      await (key.startsWith(VOLUME)
        ? this.#reconcileVolume(key.slice(VOLUME.length), signal)
        : this.#reconcileClaim(key, signal));
    } catch (error) {
      if (isNotFound(error)) {
        return undefined;
      }
      // The cache is stale. The retry reads the newer object.
      if (isConflict(error)) {
        return { requeueAfterMs: 500 };
      }
      throw error;
    }
    return undefined;
  }

  async #reconcileClaim(key: string, signal: AbortSignal): Promise<void> {
    const { claims, volumes, classes, name, nodes } = this.#options;
    const claim = claims.get(key);
    if (claim === undefined) {
      return;
    }
    const plan = planClaim({
      claim,
      volume: volumes.get(claim.spec?.volumeName ?? ''),
      storageClass: classes.get(claimClass(claim)),
      provisioner: name,
      serves: (node) => nodes.length === 0 || nodes.includes(node),
    });
    if (plan.kind === 'refuse') {
      this.#failed(claim, plan.reason);
    } else if (plan.kind === 'grow') {
      await this.#grow(claim, plan.size, signal);
    } else if (plan.kind === 'provision' && volumes.get(volumeName(claim)) === undefined) {
      try {
        await this.#provision(claim, plan.storageClass, plan.node, signal);
      } catch (error) {
        if (!signal.aborted) {
          this.#failed(claim, messageOf(error));
        }
        throw error;
      }
    }
  }

  async #provision(claim: Claim, storageClass: StorageClass, nodeName: string, signal: AbortSignal) {
    const { client, events, logger, folder, name, nodes, directories } = this.#options;
    const key = objectKey(claim);
    const regarding = aboutClaim(claim);
    events.event(regarding, 'Normal', 'Provisioning', `External provisioner is provisioning volume for claim "${key}"`);
    const node = await client.get(resources.nodes, nodeName, { signal }).catch(ignoreErrors(isNotFound));
    if (node === undefined) {
      this.#failed(claim, `node "${nodeName}" not found`);
      // Without the annotation the scheduler selects a node again.
      const { namespace = '', resourceVersion } = claim.metadata;
      const patch = { metadata: { resourceVersion, annotations: { [SELECTED_NODE]: null } } };
      await client.patch(resources.persistentvolumeclaims, claim.metadata.name, patch, { namespace, signal });
      return;
    }
    const path = await directories.make(folder, directoryName(claim));
    const volume = newVolume(claim, storageClass, node, path, name, nodes);
    try {
      await client.create(resources.persistentvolumes, volume, { signal });
    } catch (error) {
      // This provisioner created it before a restart.
      if (!isAlreadyExists(error)) {
        throw error;
      }
    }
    const made = volumeName(claim);
    logger.info({ claim: key, volume: made, node: nodeName, path }, 'made a volume');
    events.event(regarding, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${made}`);
  }

  async #grow(claim: Claim, storage: string, signal: AbortSignal): Promise<void> {
    const { client, events, logger } = this.#options;
    const { name, namespace = '' } = claim.metadata;
    const capacity = { storage };
    const volume = claim.spec?.volumeName ?? '';
    await client.patch(resources.persistentvolumes, volume, { spec: { capacity } }, { signal });
    const status = { status: { capacity } };
    await client.patch(resources.persistentvolumeclaims, name, status, { namespace, subresource: 'status', signal });
    logger.info({ claim: objectKey(claim), volume, storage }, 'a volume has grown');
    events.event(aboutClaim(claim), 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded');
  }

  async #reconcileVolume(key: string, signal: AbortSignal): Promise<void> {
    const { volumes, client, logger, name, folder, nodes } = this.#options;
    const planOf = (volume: PersistentVolume) => planVolume({ volume, provisioner: name, folder });
    const cached = volumes.get(key);
    if (cached === undefined || !isOn(cached, nodes) || planOf(cached).kind === 'none') {
      return;
    }
    // Removing data cannot be undone, and the cache may not show yet that the policy is now Retain.
    let volume = await client.get(resources.persistentvolumes, key, { signal });
    const plan = planOf(volume);
    if (plan.kind === 'none') {
      return;
    }
    if (plan.kind === 'delete') {
      await this.#options.directories.remove(plan.path);
      logger.info({ volume: key, path: plan.path }, 'removed the data of a volume');
      await client.delete(resources.persistentvolumes, key, { signal });
      volume = await client.get(resources.persistentvolumes, key, { signal });
    }
    const { finalizers: present = [], resourceVersion } = volume.metadata;
    const others = present.filter((finalizer) => finalizer !== FINALIZER);
    const finalizers = plan.kind === 'add-finalizer' ? [...others, FINALIZER] : others;
    if (finalizers.length === present.length) {
      return;
    }
    await client.patch(resources.persistentvolumes, key, { metadata: { resourceVersion, finalizers } }, { signal });
  }

  #failed(claim: Claim, reason: string): void {
    const message = `failed to provision volume with StorageClass "${claimClass(claim)}": ${reason}`;
    this.#options.events.event(aboutClaim(claim), 'Warning', 'ProvisioningFailed', message);
  }
}

function aboutClaim({ metadata }: Claim) {
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata };
}

/** Whether the volume is on one of these nodes. Another host's provisioner may use the same path. */
function isOn({ spec }: PersistentVolume, nodes: readonly string[]): boolean {
  const [term] = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const values = term?.matchExpressions?.[0]?.values ?? [];
  return nodes.length === 0 || values.some((node) => nodes.includes(node));
}
