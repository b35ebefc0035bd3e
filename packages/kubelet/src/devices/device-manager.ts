// Devices that plugins of others tell of (GPUs and the like): what the node has, and which container gets which.

import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Container, isSidecar, type Pod, quantityToNumber } from '@wherry/api';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { KeyedTurns } from '../concurrency/keyed-mutex.ts';
import { realPath } from '../plugins/node-paths.ts';
import { ContainerConfigError } from '../podspec/environment.ts';
import type { Device, Mount } from '../runtime/runtime.ts';
import { type DeviceMemory, readDeviceMemory, writeDeviceMemory } from './checkpoint.ts';
import type { DevicePlugin } from './device-plugin.ts';
import type { ContainerAllocation, RegisterRequest } from './messages.ts';
import { chooseDevices, offerDevices } from './plan/allocation.ts';
import { openRegistration } from './registration-server.ts';

/** What a container needs to have its devices. */
export interface GrantedDevices {
  readonly environment: ReadonlyMap<string, string>;
  readonly mounts: readonly Mount[];
  readonly devices: readonly Device[];
  /** Names of the Container Device Interface. */
  readonly cdiDevices: readonly string[];
}

/** Resource → how many there are, and how many of them are healthy. */
export type DeviceAmounts = Readonly<Record<string, { readonly capacity: number; readonly allocatable: number }>>;

export interface DeviceManagerOptions {
  readonly rootDirectory: string;
  /** Nothing of the pod is left. */
  readonly isOver: (podUid: string) => boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

const supportedVersion = 'v1beta1';
/** Upstream's endpointStopGracePeriod: a plugin that is updated comes back by then. */
const absenceMsMax = 300_000;
const memoryFile = 'devices.json';

export class DeviceManager {
  readonly #options: DeviceManagerOptions;
  readonly #folder: string;
  readonly #plugins = new Map<string, DevicePlugin>();
  /** One choice at a time: with a question to a plugin in between, two containers could get the same device. */
  readonly #turns = new KeyedTurns();
  #memory: DeviceMemory = { resources: new Set(), pods: new Map() };
  /** The node's amounts may have changed. */
  onChange: () => void = () => undefined;

  constructor(options: DeviceManagerOptions) {
    this.#options = options;
    this.#folder = join(options.rootDirectory, 'device-plugins');
  }

  async start(): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o750 });
    this.#memory = await readDeviceMemory(join(this.#folder, memoryFile));
    // Plugins see by the new door that they have to register again.
    for (const entry of await readdir(this.#folder, { withFileTypes: true })) {
      if (entry.isSocket()) await rm(join(this.#folder, entry.name), { force: true });
    }
    const { logger, scope } = this.#options;
    try {
      const door = join(this.#folder, 'kubelet.sock');
      scope.onClose(await openRegistration(door, (message) => this.#register(message)));
    } catch (error) {
      // Sockets have short paths (107 bytes): a deep root directory is no reason to run no pods.
      logger.warn({ err: error, folder: this.#folder }, 'device plugins cannot register on this node');
    }
  }

  get amounts(): DeviceAmounts {
    return Object.fromEntries(
      [...this.#plugins].map(([resource, { count, healthy }]) => [
        resource,
        { capacity: count, allocatable: healthy.length },
      ]),
    );
  }

  /** @throws ContainerConfigError as long as the container cannot have its devices */
  async grant(pod: Pod, container: Container): Promise<GrantedDevices> {
    const allocations: ContainerAllocation[] = [];
    for (const [resource, quantity] of Object.entries(container.resources?.limits ?? {})) {
      const count = quantityToNumber(quantity);
      // Other resources with a domain are counted by the scheduler and given out by nobody.
      if (count === 0 || !this.#memory.resources.has(resource)) continue;
      const plugin = this.#plugins.get(resource);
      if (plugin === undefined) throw new ContainerConfigError(`no registered device plugin for resource ${resource}`);
      try {
        const ids = await this.#turns.run('choose', () => this.#hold(pod, container, resource, count, plugin));
        allocations.push(await plugin.allocate(ids));
      } catch (error) {
        if (error instanceof ContainerConfigError) throw error;
        const reason = error instanceof Error ? error.message : String(error);
        throw new ContainerConfigError(`Allocate failed for ${resource}: ${reason}`, { cause: error });
      }
    }
    return this.#granted(allocations);
  }

  /** The devices the container has already, also after a restart, or others that are free. */
  async #hold(
    pod: Pod,
    { name }: Container,
    resource: string,
    count: number,
    plugin: DevicePlugin,
  ): Promise<readonly string[]> {
    const podUid = pod.metadata?.uid ?? '';
    const { pods } = this.#memory;
    const known = pods.get(podUid)?.get(name)?.get(resource);
    if (known !== undefined) return known;
    for (const uid of pods.keys()) if (uid !== podUid && this.#options.isOver(uid)) pods.delete(uid);
    const initial = pod.spec?.initContainers ?? [];
    const predecessors = initial.filter((one) => one.name !== name && !isSidecar(one)).map((one) => one.name);
    const offer = offerDevices({ podUid, resource, count, predecessors }, plugin.healthy, pods);
    const preferred = await plugin.preferred(offer.available, offer.mustInclude, count);
    const ids = chooseDevices(offer, count, preferred);
    if (ids === undefined) {
      throw new ContainerConfigError(
        `requested number of devices unavailable for ${resource}. Requested: ${count}, Available: ${offer.available.length}`,
      );
    }
    const ofPod = pods.get(podUid) ?? new Map<string, Map<string, readonly string[]>>();
    pods.set(podUid, ofPod.set(name, (ofPod.get(name) ?? new Map()).set(resource, ids)));
    await this.#remember();
    return ids;
  }

  #remember(): Promise<void> {
    return this.#turns.run('write', () => writeDeviceMemory(join(this.#folder, memoryFile), this.#memory));
  }

  #granted(allocations: readonly ContainerAllocation[]): GrantedDevices {
    const { rootDirectory } = this.#options;
    const mounts = allocations.flatMap((allocation) => allocation.mounts);
    const devices = allocations.flatMap((allocation) => allocation.devices);
    return {
      environment: new Map(allocations.flatMap(({ environment }) => Object.entries(environment))),
      mounts: mounts.map(({ containerPath, hostPath, readOnly }) => ({
        hostPath: realPath(hostPath, rootDirectory),
        containerPath,
        readOnly,
        propagation: 'private',
      })),
      devices: devices.map(({ containerPath, hostPath, permissions }) => ({
        hostPath,
        containerPath,
        readOnly: !permissions.includes('w'),
      })),
      cdiDevices: allocations.flatMap(({ cdiDevices }) => cdiDevices.map(({ name }) => name)),
    };
  }

  async #register(message: Buffer): Promise<void> {
    // Most nodes have no plugin, and the libraries for them are large.
    const { deviceMessages } = await import('./messages.ts');
    const { DevicePlugin } = await import('./device-plugin.ts');
    const { clock, logger, scope } = this.#options;
    const request = deviceMessages.decode<RegisterRequest>('RegisterRequest', message);
    const { version, endpoint, resourceName: resource } = request;
    if (version !== supportedVersion) {
      throw new Error(
        `requested API version ${version} is not supported by kubelet. Supported version is ${supportedVersion}`,
      );
    }
    if (!isExtendedResource(resource)) {
      throw new Error(`the ResourceName "${resource}" is invalid`);
    }
    this.#plugins.get(resource)?.[Symbol.dispose]();
    const plugin = new DevicePlugin(join(this.#folder, endpoint), request.options, clock);
    this.#plugins.set(resource, plugin);
    this.#memory.resources.add(resource);
    await this.#remember();
    logger.info({ resource, endpoint }, 'a device plugin has registered');
    scope.run(`devices ${resource}`, (signal) => this.#follow(resource, plugin, signal));
  }

  async #follow(resource: string, plugin: DevicePlugin, signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    signal.addEventListener('abort', () => plugin[Symbol.dispose](), { once: true });
    const reason = await plugin.follow(() => this.onChange());
    if (signal.aborted || this.#plugins.get(resource) !== plugin) return;
    logger.warn({ resource, reason }, 'a device plugin has gone: its devices count as unhealthy');
    this.onChange();
    if (!(await pause(clock, absenceMsMax, signal)) || this.#plugins.get(resource) !== plugin) return;
    plugin.forget();
    this.onChange();
  }
}

/** Named with a domain that is not Kubernetes' own. */
function isExtendedResource(name: string): boolean {
  const domain = name.slice(0, Math.max(0, name.indexOf('/')));
  return domain !== '' && !domain.endsWith('kubernetes.io') && !name.startsWith('requests.');
}
