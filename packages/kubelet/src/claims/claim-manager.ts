// Has drivers prepare the ResourceClaims of pods, and unprepare each when its last pod on the node has ended.
// Upstream: pkg/kubelet/cm/dra/manager.go.

import {
  type BoundPod,
  type Container,
  claimNotCreatedMessage,
  claimOwnerProblem,
  claimReferences,
  isReservedFor,
  resources,
  splitKey,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { KeyedMutex } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { ContainerConfigError } from '../podspec/container-config-error.ts';

export interface ClaimIdentity {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

export interface PreparedDevice {
  readonly poolName?: string;
  readonly deviceName?: string;
  /** Empty if the device is for all requests. */
  readonly requestNames: readonly string[];
  readonly cdiDeviceIds: readonly string[];
}

/** Both calls are idempotent. */
export interface DraDriver {
  prepare(claim: ClaimIdentity): Promise<readonly PreparedDevice[]>;
  unprepare(claim: ClaimIdentity): Promise<void>;
}

export interface ClaimRecord {
  readonly claim: ClaimIdentity;
  podUids: readonly string[];
  /** The keys are the names of the claim's drivers. The lists are empty until the claim is prepared. */
  devices: ReadonlyMap<string, readonly PreparedDevice[]>;
}

export interface ClaimCheckpoint {
  /** @throws if it is damaged */
  read(): Promise<readonly ClaimRecord[]>;
  write(records: readonly ClaimRecord[]): Promise<void>;
}

export interface ClaimManagerOptions {
  readonly client: ApiClient;
  readonly findDriver: (name: string) => DraDriver | undefined;
  /** Undefined on hollow nodes, which have no files. */
  readonly checkpoint: ClaimCheckpoint | undefined;
}

export class ClaimManager {
  readonly #options: ClaimManagerOptions;
  /**
   * The records by claim key. A claim is recorded before its drivers are called, so a crash cannot leave it prepared.
   */
  #records = new Map<string, ClaimRecord>();
  /** This set is not in the checkpoint, because a reboot may undo what a driver has prepared. */
  readonly #prepared = new WeakSet<ClaimRecord>();
  /** A claim is locked by its key, and the checkpoint by ''. */
  readonly #mutex = new KeyedMutex();

  constructor(options: ClaimManagerOptions) {
    this.#options = options;
  }

  /**
   * Reads the checkpoint.
   * @throws if it is damaged
   */
  async start(): Promise<void> {
    const records = (await this.#options.checkpoint?.read()) ?? [];
    this.#records = new Map(records.map((record) => [`${record.claim.namespace}/${record.claim.name}`, record]));
  }

  /** @throws Error with the text of the pod's event */
  async prepare(pod: BoundPod, signal: AbortSignal): Promise<void> {
    const { uid } = pod.metadata;
    // Nothing is recorded until all claims are usable, so that a pod whose driver never came can be deleted.
    for (const [key, fresh] of await this.#usableClaims(pod, signal)) {
      await this.#mutex.run(key, async () => {
        const record = this.#records.get(key) ?? fresh;
        const { claim } = record;
        if (claim.uid !== fresh.claim.uid) {
          const old = `old ResourceClaim with same name ${claim.name} and different UID ${claim.uid}`;
          throw new Error(`${old} still exists (previous pod force-deleted?!)`);
        }
        if (!record.podUids.includes(uid)) {
          record.podUids = [...record.podUids, uid];
        }
        this.#records.set(key, record);
        await this.#save();
        if (this.#prepared.has(record)) {
          return;
        }
        const devices = new Map<string, readonly PreparedDevice[]>();
        for (const name of record.devices.keys()) {
          devices.set(name, await this.#driver(name).prepare(claim));
        }
        record.devices = devices;
        await this.#save();
        this.#prepared.add(record);
      });
    }
  }

  async #usableClaims(pod: BoundPod, signal: AbortSignal): Promise<ReadonlyMap<string, ClaimRecord>> {
    const records = new Map<string, ClaimRecord>();
    for (const { entry, key } of claimReferences(pod)) {
      if (key === undefined) {
        throw new Error(claimNotCreatedMessage(pod));
      }
      const { namespace, name } = splitKey(key);
      const claim = await this.#options.client
        .get(resources.resourceclaims, name, { namespace, signal })
        .catch((error: unknown) => {
          throw new Error(`fetch ResourceClaim ${name}: ${messageOf(error)}`, { cause: error });
        });
      const { uid } = claim.metadata;
      const problem = claimOwnerProblem(pod, entry, claim);
      if (problem !== undefined) {
        throw new Error(problem);
      }
      if (!isReservedFor(claim, pod)) {
        const { name: podName, uid: podUid } = pod.metadata;
        throw new Error(`pod ${podName} (${podUid}) is not allowed to use ResourceClaim ${name} (${uid})`);
      }
      const drivers = [...new Set(claim.status?.allocation?.devices?.results?.map(({ driver }) => driver))];
      for (const driver of drivers) {
        this.#driver(driver);
      }
      records.set(key, {
        claim: { namespace, name, uid },
        podUids: [],
        devices: new Map(drivers.map((driver) => [driver, []])),
      });
    }
    return records;
  }

  /** The CDI names of the devices that a container's `resources.claims` ask for. */
  cdiDevices(pod: BoundPod, container: Container): readonly string[] {
    const names = (container.resources?.claims ?? []).flatMap(({ name, request }) => {
      const reference = claimReferences(pod).find(({ entry }) => entry.name === name);
      if (reference === undefined) {
        return [];
      }
      const record = this.#records.get(reference.key ?? '');
      if (record === undefined) {
        throw new ContainerConfigError(`resource claim ${name} is not prepared`);
      }
      return [...record.devices.values()]
        .flat()
        .filter(
          ({ requestNames: all }) => !request || all.length === 0 || all.some((one) => one.split('/')[0] === request),
        )
        .flatMap(({ cdiDeviceIds }) => cdiDeviceIds);
    });
    return [...new Set(names)];
  }

  /** The uids of the pods that hold claims. */
  pods(): Promise<readonly string[]> {
    return Promise.resolve([...new Set([...this.#records.values()].flatMap(({ podUids }) => podUids))]);
  }

  /**
   * Unprepares the claims that only this pod holds.
   * @throws if a driver fails or is absent
   */
  async tearDown(podUid: string): Promise<void> {
    for (const [key, record] of [...this.#records].filter(([, { podUids }]) => podUids.includes(podUid))) {
      await this.#mutex.run(key, async () => {
        const others = record.podUids.filter((uid) => uid !== podUid);
        if (others.length === 0) {
          // A call that fails may have had its effect.
          this.#prepared.delete(record);
          for (const name of record.devices.keys()) {
            await this.#driver(name).unprepare(record.claim);
          }
          this.#records.delete(key);
        }
        record.podUids = others;
        await this.#save();
      });
    }
  }

  #driver(name: string): DraDriver {
    const driver = this.#options.findDriver(name);
    if (driver === undefined) {
      throw new Error(`DRA driver ${name} is not registered`);
    }
    return driver;
  }

  async #save(): Promise<void> {
    const { checkpoint } = this.#options;
    if (checkpoint === undefined) {
      return;
    }
    await this.#mutex.run('', () => checkpoint.write([...this.#records.values()]));
  }
}
