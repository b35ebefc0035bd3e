// `CsiVolumes` on a virtual clock, with a driver, a disk, pod workers and an attach/detach controller in memory.
// The driver and the controller note each use of a disk that must not happen.

import type { BoundPod, CSIDriverSpec, PersistentVolume, PersistentVolumeClaim } from '@wherry/api';
import { pause, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { RpcError } from '../plugins/rpc-error.ts';
import type { CsiDisk, VolumeRecord } from '../volumes/csi/csi-disk.ts';
import { CsiVolumes, type CsiVolumesOptions } from '../volumes/csi/csi-volumes.ts';
import type { PublishRequest, StageRequest } from '../volumes/csi/messages.ts';
import { persistentSource } from '../volumes/plan/csi-request.ts';
import type { MountRequest } from '../volumes/plan/csi-state.ts';

export type Call = 'capabilities' | 'stage' | 'publish' | 'expand' | 'unpublish' | 'unstage';

export interface Fault {
  /** The gRPC status. */
  readonly code: number;
  readonly hasEffect?: boolean;
  readonly afterMs?: number;
}

interface Disk {
  attachment: 'none' | 'attached' | 'detaching';
  isListed: boolean;
  isStaged: boolean;
  readonly targets: Set<string>;
}

interface Worker {
  readonly request: MountRequest;
  isDeleted: boolean;
  /** Set once its containers may run. */
  path?: string | undefined;
  error?: Error | undefined;
}

const TICK_MS = 1_000;
const WAIT_MS_MAX = 600_000;
const nameOf = (handle: string): string => `kubernetes.io/csi/d^${handle}`;

export class CsiWorld {
  readonly warnings: string[] = [];
  readonly clock = new VirtualClock();
  readonly disks = new Map<string, Disk>();
  readonly pods = new Map<string, Worker>();
  readonly records = new Map<string, VolumeRecord>();
  readonly violations: string[] = [];
  /** Without those for the capabilities. */
  readonly calls: Call[] = [];
  readonly lastRequests: Partial<Record<Call, object>> = {};
  readonly events: string[] = [];
  readonly woken: string[] = [];
  readonly claimPatches: object[] = [];
  readonly groups: number[] = [];
  capabilities = { stage: true, expand: true, countsWriters: false, mountGroup: false };
  driverSpec: CSIDriverSpec = {};
  claim: PersistentVolumeClaim = { metadata: { name: 'c' }, status: { capacity: { storage: '1Ki' } } };
  volumeSize = '1Ki';
  inUse: readonly string[] = [];
  otherMounts: readonly string[] = [];
  attachError: { readonly errorCode: number } | undefined;
  limitUpdates = 0;
  isRegistered = true;
  controllerRuns = true;
  acceptsStatus = true;
  fault: (call: Call, handle: string) => Fault | undefined = () => undefined;
  /** Counts the moments before and after each call, write and report. */
  steps = 0;
  killAtStep = Number.POSITIVE_INFINITY;
  volumes!: CsiVolumes;
  #scope: Scope | undefined;

  addPod(uid: string, spec: PersistentVolume['spec'] = {}, readOnly = false): void {
    const csi = { driver: 'd', volumeHandle: 'h', fsType: 'ext4', ...spec.csi };
    const volume = { metadata: { name: 'pv' }, spec: { accessModes: ['ReadWriteOnce'], ...spec, csi } };
    const pod = { metadata: { uid, name: uid }, spec: { securityContext: { fsGroup: 7 } } } as BoundPod;
    const source = persistentSource(volume as PersistentVolume, readOnly);
    this.pods.set(uid, {
      request: { pod, source, claimed: { claim: this.claim, volume } } as MountRequest,
      isDeleted: false,
    });
    this.disk(csi.volumeHandle);
  }

  deletePod(uid: string): void {
    const worker = this.pods.get(uid);
    if (worker !== undefined) {
      Object.assign(worker, { isDeleted: true, path: undefined });
    }
  }

  runs(uid: string): boolean {
    return this.pods.get(uid)?.path !== undefined;
  }

  disk(handle = 'h'): Disk {
    const disk = this.disks.get(handle) ?? { attachment: 'none', isListed: false, isStaged: false, targets: new Set() };
    this.disks.set(handle, disk);
    return disk;
  }

  get isClean(): boolean {
    const isHeld = ({ attachment, isStaged, targets }: Disk) => attachment !== 'none' || isStaged || targets.size > 0;
    return this.pods.size + this.records.size + this.inUse.length === 0 && ![...this.disks.values()].some(isHeld);
  }

  /** The next tick starts another kubelet. */
  kill(): void {
    // Never ends, since the work of a killed kubelet stays at its step.
    void this.#scope?.close();
    this.#scope = undefined;
  }

  async run(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += TICK_MS) {
      const scope = this.#scope ?? (await this.#start());
      for (const [uid, worker] of this.pods) {
        scope.run('sync a pod', () => this.#sync(uid, worker));
      }
      await this.clock.advance(TICK_MS);
      if (this.controllerRuns) {
        this.#attachAndDetach();
      }
    }
  }

  async until(what: string, holds: () => boolean): Promise<void> {
    const endMs = this.clock.now() + WAIT_MS_MAX;
    while (!holds()) {
      if (this.clock.now() > endMs) {
        throw new Error(`Timed out waiting until ${what}; kill at step ${this.killAtStep}`);
      }
      await this.run(TICK_MS);
    }
  }

  async #sync(uid: string, worker: Worker): Promise<void> {
    try {
      if (worker.isDeleted) {
        await this.volumes.tearDown(uid);
        const isRecorded = [...this.records.values()].some(({ podUid }) => podUid === uid);
        this.#require(!isRecorded, `the folder of ${uid} is removed with a volume in it`);
        this.pods.delete(uid);
      } else {
        worker.path = this.volumes.setUp('pv', worker.request).path;
      }
      worker.error = undefined;
    } catch (error) {
      worker.error = error as Error;
    }
    const { targets } = this.disk(worker.request.source.handle);
    this.#require(worker.path === undefined || targets.has(worker.path), `${uid} runs without its volume`);
  }

  /** It treats each deletion as a forced one, so only `volumesInUse` protects a disk. */
  #attachAndDetach(): void {
    for (const [handle, disk] of this.disks) {
      const isNeeded = [...this.pods.values()].some(
        ({ request, isDeleted }) => request.source.handle === handle && !isDeleted,
      );
      if (disk.attachment === 'detaching') {
        disk.attachment = 'none';
      } else if (isNeeded) {
        disk.attachment = 'attached';
      } else if (disk.attachment === 'attached' && !this.inUse.includes(nameOf(handle))) {
        this.#require(!disk.isStaged && disk.targets.size === 0, 'detached while mounted');
        disk.attachment = 'detaching';
      }
      disk.isListed = disk.attachment === 'attached';
    }
  }

  #require(holds: boolean, violation: string): void {
    if (!holds) {
      this.violations.push(violation);
    }
  }

  async #step(scope: Scope): Promise<void> {
    if (scope === this.#scope && ++this.steps === this.killAtStep) {
      this.kill();
    }
    if (scope !== this.#scope) {
      await Promise.withResolvers().promise;
    }
  }

  async #between(scope: Scope, effect: () => unknown): Promise<void> {
    await this.#step(scope);
    effect();
    await this.#step(scope);
  }

  async #start(): Promise<Scope> {
    const scope = new Scope('kubelet', silentLogger, (work, error) => this.violations.push(`${work}: ${error}`));
    this.#scope = scope;
    const registered = {
      driver: this.#driver(scope),
      driverPath: (path: string) => path,
      updateLimit: async () => this.limitUpdates++,
    };
    const report = () => {
      if (this.acceptsStatus) {
        this.inUse = this.volumes.inUse;
      }
    };
    const disk: CsiDisk = {
      records: async () => [...this.records.values()],
      write: (record) => this.#between(scope, () => this.records.set(record.path, record)),
      remove: (path) => this.#between(scope, () => this.records.delete(path)),
      otherMounts: async () => this.otherMounts,
      applyFsGroup: async (_, { group }) => void this.groups.push(group),
      hasLabels: async () => false,
    };
    this.volumes = new CsiVolumes({
      rootDirectory: '/kubelet',
      nodeName: 'n',
      registry: { find: () => (this.isRegistered ? registered : undefined) },
      references: { secret: async (_: string, name: string) => ({ data: { from: btoa(name) } }) },
      tokens: { tokenStatus: async () => ({ token: `of ${this.clock.now()}` }) },
      objects: this.#objects(),
      events: {
        event: ({ kind }: { kind: string }, _: string, reason: string) => this.events.push(`${kind} ${reason}`),
      },
      reportStatus: () => this.#between(scope, report),
      wake: (uid: string) => this.woken.push(uid),
      disk,
      clock: this.clock,
      logger: { ...silentLogger, warn: (_fields, message) => this.warnings.push(message) },
      scope,
    } as unknown as CsiVolumesOptions);
    await this.volumes.reconstruct();
    report();
    return scope;
  }

  #objects(): object {
    return {
      driver: async () => ({ spec: this.driverSpec }),
      volume: async () => ({ spec: { capacity: { storage: this.volumeSize } } }),
      claim: async () => this.claim,
      patchClaimStatus: async (claim: PersistentVolumeClaim, status: object) => {
        this.claimPatches.push(status);
        this.claim = { ...claim, status: { ...claim.status, ...status } };
        return this.claim;
      },
      currentNode: async () => {
        const volumesAttached = [...this.disks]
          .filter(([, { isListed }]) => isListed)
          .map(([handle]) => ({ name: nameOf(handle) }));
        return { status: { volumesInUse: this.inUse, volumesAttached } };
      },
      // That of the first disk stands for all.
      attachment: async () => ({
        metadata: this.disk().attachment === 'detaching' ? { deletionTimestamp: 'now' } : {},
        status: {
          attached: this.disk().attachment !== 'none',
          attachmentMetadata: { lun: '7' },
          attachError: this.attachError,
        },
      }),
    };
  }

  #driver(scope: Scope): object {
    const running = new Set<{ readonly name: Call; readonly handle: string }>();
    const call = async (name: Call, request: { readonly volumeId: string }, effect?: (disk: Disk) => void) => {
      await this.#step(scope);
      const own = { name, handle: request.volumeId };
      if (name !== 'capabilities') {
        this.calls.push(name);
      }
      this.lastRequests[name] = request;
      for (const other of running) {
        const mayOverlap = other.name === name && (name === 'unpublish' || name === 'capabilities');
        this.#require(other.handle !== own.handle || mayOverlap, `${name} during ${other.name}`);
      }
      running.add(own);
      const fault = this.fault(name, own.handle);
      if (fault === undefined || fault.hasEffect) {
        effect?.(this.disk(own.handle));
      }
      await this.#step(scope);
      if (fault?.afterMs !== undefined) {
        await pause(this.clock, fault.afterMs, scope.signal);
      }
      running.delete(own);
      if (fault !== undefined) {
        throw new RpcError(fault.code, `${name} failed`);
      }
    };
    const requireAttached = (handle: string) => {
      const isSafe = this.disk(handle).attachment === 'attached' && this.inUse.includes(nameOf(handle));
      this.#require(isSafe || this.driverSpec.attachRequired === false, 'mounted while it can be detached');
    };
    return {
      capabilities: () => call('capabilities', { volumeId: '' }).then(() => this.capabilities),
      stage: (request: StageRequest) =>
        call('stage', request, (disk) => {
          requireAttached(request.volumeId);
          disk.isStaged = true;
        }),
      publish: (request: PublishRequest) =>
        call('publish', request, (disk) => {
          requireAttached(request.volumeId);
          this.#require(disk.isStaged || request.stagingTargetPath === '', 'published while not staged');
          disk.targets.add(request.targetPath);
        }),
      expand: (request: StageRequest) =>
        call('expand', request, (disk) => this.#require(disk.targets.size > 0, 'expanded while not published')),
      unpublish: (volumeId: string, path: string) =>
        call('unpublish', { volumeId }, (disk) => disk.targets.delete(path)),
      unstage: (volumeId: string) =>
        call('unstage', { volumeId }, (disk) => {
          this.#require(disk.targets.size === 0, 'unstaged while published');
          disk.isStaged = false;
        }),
    };
  }
}
