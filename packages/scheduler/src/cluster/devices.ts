// Upstream: pkg/scheduler/framework/plugins/dynamicresources/dra_manager.go.

import {
  type AllocationResult,
  type DeviceClass,
  type DeviceTaintRule,
  objectKey,
  type ResourceSlice,
  resources,
  type Stored,
} from '@wherry/api';
import type { Informer, InformerFactory } from '@wherry/client';
import type { Loaded, Scope } from '@wherry/daemon';
import { type Claim, type DeviceView, exclusiveDeviceIds, poolIdOf, type Select } from '../devices/device-view.ts';
import type { ClusterEvent } from '../framework/plugin.ts';
import { changeLabel } from '../queue/event-labels.ts';

const BY_DEVICE = 'device';
const BY_NODE = 'node';
const BY_POOL = 'pool';

interface Assumed {
  readonly key: string;
  readonly deviceIds: readonly string[];
  /** Set once the write has ended: the cache shows its outcome from this resourceVersion on. */
  until?: bigint;
}

/** The informers for resource.k8s.io, and the allocations that they do not show yet. */
export class Devices implements DeviceView {
  revision = 0;
  isReady = false;
  select: Select = () => ({ cost: 0, error: 'CEL is not loaded' });
  readonly #loaded: Loaded;
  readonly #claims: Informer<Claim>;
  readonly #slices: Informer<Stored<ResourceSlice>>;
  readonly #classes: Informer<DeviceClass>;
  readonly #taintRules: Informer<DeviceTaintRule>;
  /** The keys are the UIDs of claims. */
  readonly #assumed = new Map<string, Assumed>();
  readonly #assumedDevices = new Set<string>();
  #handler: (event: ClusterEvent) => void = () => undefined;

  constructor(informers: InformerFactory, loaded: Loaded = (module) => module) {
    this.#loaded = loaded;
    this.#claims = informers.informer(resources.resourceclaims, { indexers: { [BY_DEVICE]: exclusiveDeviceIds } });
    this.#slices = informers.informer(resources.resourceslices, {
      indexers: { [BY_NODE]: ({ spec }) => [spec.nodeName ?? ''], [BY_POOL]: (slice) => [poolIdOf(slice)] },
    });
    this.#classes = informers.informer(resources.deviceclasses);
    this.#taintRules = informers.informer(resources.devicetaintrules);
  }

  /** Pods without claims do not wait for these caches, and a cluster without claims never loads CEL. */
  start(scope: Scope, handler: (event: ClusterEvent) => void): void {
    this.#handler = handler;
    let isLoading = false;
    this.#claims.onChange(({ kind, key, object, previous }) => {
      if (!isLoading) {
        scope.run('load CEL', (signal) => this.#load(signal));
      }
      isLoading = true;
      const isUnallocated = kind === 'deleted' || object.status?.allocation === undefined;
      this.#changed(
        'ResourceClaim',
        kind,
        isUnallocated && previous?.status?.allocation !== undefined ? undefined : key,
      );
    });
    this.#claims.onProgress(() => this.#expire());
    this.#slices.onChange(({ kind }) => this.#changed('ResourceSlice', kind));
    this.#classes.onChange(({ kind }) => this.#changed('DeviceClass', kind));
    // As upstream, a rule counts as a change of the slices that it taints.
    this.#taintRules.onChange(() => this.#changed('ResourceSlice', 'updated'));
  }

  async #load(signal: AbortSignal): Promise<void> {
    const { cachingSelect } = await this.#loaded(import('../devices/selectors.ts'));
    this.select = cachingSelect();
    await Promise.all(
      [this.#claims, this.#slices, this.#classes, this.#taintRules].map((informer) => informer.synced(signal)),
    );
    this.isReady = true;
    this.#changed('ResourceClaim', 'added');
  }

  /**
   * Counts the allocation's devices as in use before it is written.
   * @returns a function to call when no write is in flight any more, with the claim as it was last read or written
   */
  assume(claim: Claim, allocation: AllocationResult): (last: Claim) => void {
    const assumed: Assumed = { key: objectKey(claim), deviceIds: exclusiveDeviceIds({ status: { allocation } }) };
    this.#assumed.set(claim.metadata.uid, assumed);
    for (const id of assumed.deviceIds) {
      this.#assumedDevices.add(id);
    }
    this.revision++;
    return ({ metadata }) => {
      assumed.until = BigInt(metadata.resourceVersion);
      this.#expire();
    };
  }

  #expire(): void {
    for (const [uid, { key, deviceIds, until }] of this.#assumed) {
      if (until === undefined || until > this.#claims.resourceVersion) {
        continue;
      }
      this.#assumed.delete(uid);
      for (const id of deviceIds) {
        this.#assumedDevices.delete(id);
      }
      this.#changed('ResourceClaim', 'updated', deviceIds.every((id) => this.isInUse(id)) ? key : undefined);
    }
  }

  /** @param claimKey set if the change concerns only the pods of that claim */
  #changed(resource: string, change: Parameters<typeof changeLabel>[1], claimKey?: string): void {
    this.revision++;
    this.#handler({ kind: 'devices-changed', claimKey, label: changeLabel(`resource.k8s.io/${resource}`, change) });
  }

  claim(key: string): Claim | undefined {
    return this.#claims.get(key);
  }

  isAllocating({ metadata }: Claim): boolean {
    return this.#assumed.has(metadata.uid);
  }

  isInUse(deviceId: string): boolean {
    return this.#assumedDevices.has(deviceId) || this.#claims.byIndex(BY_DEVICE, deviceId).length > 0;
  }

  deviceClass(name: string): DeviceClass | undefined {
    return this.#classes.get(name);
  }

  taintRules(): readonly DeviceTaintRule[] {
    return this.#taintRules.list();
  }

  slicesFor(nodeName: string): readonly Stored<ResourceSlice>[] {
    return [...this.#slices.byIndex(BY_NODE, nodeName), ...this.#slices.byIndex(BY_NODE, '')];
  }

  slicesOfPool(poolId: string): readonly Stored<ResourceSlice>[] {
    return this.#slices.byIndex(BY_POOL, poolId);
  }
}
