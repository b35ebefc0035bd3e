// Tracks the devices that device plugins advertise (GPUs and the like) and assigns them to containers.
// Upstream: pkg/kubelet/cm/devicemanager/manager.go.

import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type BoundPod, type Container, isSidecar, quantityToNumber } from '@wherry/api';
import { type Clock, declareWait, KeyedMutex, type Logger, makeFolders, pause, type Scope } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { realPath } from '../plugins/node-paths.ts';
import { ContainerConfigError } from '../podspec/environment.ts';
import type { Device, Mount } from '../runtime/runtime.ts';
import { type Assignment, byPod, type DeviceCheckpoint, readCheckpoint, writeCheckpoint } from './checkpoint.ts';
import type { DevicePlugin } from './device-plugin.ts';
import type { ContainerAllocation, RegisterRequest } from './messages.ts';
import { chooseDevices, offerDevices } from './plan/allocation.ts';
import { serveRegistration } from './registration-server.ts';

/** The settings that give a container access to its devices. */
export interface AllocatedDevices {
  readonly environment: ReadonlyMap<string, string>;
  readonly mounts: readonly Mount[];
  readonly devices: readonly Device[];
  /** Container Device Interface (CDI) names. */
  readonly cdiDevices: readonly string[];
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Maps each resource name to the number of all devices and of the healthy ones. */
export type DeviceAmounts = Readonly<Record<string, { readonly capacity: number; readonly allocatable: number }>>;

export interface DeviceManagerOptions {
  readonly rootDirectory: string;
  /** Whether the pod has terminated and its containers are removed. */
  readonly isOver: (podUid: string) => boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

const SUPPORTED_VERSION = 'v1beta1';
/** The time a plugin has to come back, for example after an upgrade. */
const STOP_GRACE = declareWait({
  id: 'device-plugin-grace',
  ms: 300_000,
  upstream: { source: 'pkg/kubelet/cm/devicemanager/types.go, endpointStopGracePeriod', length: '5 min' },
  standing: { kind: 'unchecked', why: 'The simulation has no device plugins, so no experiment compares it.' },
});

export class DeviceManager {
  readonly #options: DeviceManagerOptions;
  readonly #folder: string;
  readonly #plugins = new Map<string, DevicePlugin>();
  /** Serializes allocations, which await the plugin: two containers could otherwise get the same device. */
  readonly #mutex = new KeyedMutex();
  #checkpoint: DeviceCheckpoint = { resources: new Set(), assignments: [] };
  /** Called when `amounts` may have changed. */
  onChange: () => void = () => undefined;

  constructor(options: DeviceManagerOptions) {
    this.#options = options;
    this.#folder = join(options.rootDirectory, 'device-plugins');
  }

  async start(): Promise<void> {
    await makeFolders(this.#folder, 0o750);
    const { logger, scope } = this.#options;
    try {
      this.#checkpoint = readCheckpoint(this.#folder);
    } catch (error) {
      logger.warn(
        { err: error },
        'Continue after failing to read checkpoint file. Device allocation info may NOT be up-to-date',
      );
    }
    // Plugins register again when they notice that kubelet.sock was recreated.
    for (const entry of await readdir(this.#folder, { withFileTypes: true })) {
      if (entry.isSocket()) {
        await rm(join(this.#folder, entry.name), { force: true });
      }
    }
    try {
      const socketPath = join(this.#folder, 'kubelet.sock');
      scope.onClose(await serveRegistration(socketPath, (message) => this.#register(message)));
    } catch (error) {
      // Some file systems hold no sockets. That must not keep the node from running pods.
      logger.warn({ err: error, folder: this.#folder }, 'device plugins cannot register on this node');
    }
  }

  get amounts(): DeviceAmounts {
    const amountsOf = ({ count, healthy }: DevicePlugin) => ({ capacity: count, allocatable: healthy.length });
    return Object.fromEntries([...this.#plugins].map(([resource, plugin]) => [resource, amountsOf(plugin)]));
  }

  /**
   * Allocates the container's devices.
   * @throws ContainerConfigError while they are unavailable
   */
  async allocate(pod: BoundPod, container: Container): Promise<AllocatedDevices> {
    const allocations: ContainerAllocation[] = [];
    for (const [resource, quantity] of Object.entries(container.resources?.limits ?? {})) {
      const count = quantityToNumber(quantity);
      // Other extended resources are only counted by the scheduler; there is nothing to allocate.
      if (count === 0 || !this.#checkpoint.resources.has(resource)) {
        continue;
      }
      const plugin = this.#plugins.get(resource);
      if (plugin === undefined) {
        throw new ContainerConfigError(`no registered device plugin for resource ${resource}`);
      }
      try {
        const assignment = await this.#mutex.run('choose', () => this.#assign(pod, container, resource, count, plugin));
        const { allocation, encoded } = await plugin.allocate(assignment.ids);
        allocations.push(allocation);
        if (assignment.response === encoded) {
          continue;
        }
        assignment.response = encoded;
        await this.#saveCheckpoint();
      } catch (error) {
        if (error instanceof ContainerConfigError) {
          throw error;
        }
        throw new ContainerConfigError(`Allocate failed for ${resource}: ${messageOf(error)}`, { cause: error });
      }
    }
    return this.#granted(allocations);
  }

  /** Returns the devices that the container already has, also after a restart, or else assigns free ones. */
  async #assign(
    pod: BoundPod,
    { name }: Container,
    resource: string,
    count: number,
    plugin: DevicePlugin,
  ): Promise<Assignment> {
    const podUid = pod.metadata.uid;
    const { assignments } = this.#checkpoint;
    const known = assignments.find(
      (one) => one.podUid === podUid && one.container === name && one.resource === resource,
    );
    if (known !== undefined) {
      return known;
    }
    const held = assignments.filter((one) => one.podUid === podUid || !this.#options.isOver(one.podUid));
    const initial = pod.spec?.initContainers ?? [];
    const predecessors = initial.filter((init) => init.name !== name && !isSidecar(init)).map((init) => init.name);
    const offer = offerDevices({ podUid, resource, count, predecessors }, plugin.healthy, byPod(held));
    const preferred = await plugin.preferred(offer.available, offer.mustInclude, count);
    const ids = chooseDevices(offer, count, preferred);
    if (ids === undefined) {
      throw new ContainerConfigError(
        `requested number of devices unavailable for ${resource}. Requested: ${count}, Available: ${offer.available.length}`,
      );
    }
    const assignment = { podUid, container: name, resource, ids, response: '' };
    this.#checkpoint.assignments = [...held, assignment];
    await this.#saveCheckpoint();
    return assignment;
  }

  #saveCheckpoint(): Promise<void> {
    return this.#mutex.run('write', () => writeCheckpoint(this.#folder, this.#checkpoint));
  }

  #granted(allocations: readonly ContainerAllocation[]): AllocatedDevices {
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
      annotations: Object.fromEntries(allocations.flatMap(({ annotations }) => Object.entries(annotations))),
    };
  }

  async #register(message: Buffer): Promise<void> {
    // Loaded on demand: most nodes have no plugin, and the gRPC libraries are large.
    const { deviceMessages } = await import('./messages.ts');
    const { DevicePlugin } = await import('./device-plugin.ts');
    const { clock, logger, scope } = this.#options;
    const request = deviceMessages.decode<RegisterRequest>('RegisterRequest', message);
    const { version, endpoint, resourceName: resource } = request;
    if (version !== SUPPORTED_VERSION) {
      throw new Error(
        `requested API version ${version} is not supported by kubelet. Supported version is ${SUPPORTED_VERSION}`,
      );
    }
    if (!isExtendedResource(resource)) {
      throw new Error(`the ResourceName "${resource}" is invalid`);
    }
    this.#plugins.get(resource)?.[Symbol.dispose]();
    const plugin = new DevicePlugin(join(this.#folder, endpoint), request.options, clock);
    this.#plugins.set(resource, plugin);
    this.#checkpoint.resources.add(resource);
    await this.#saveCheckpoint();
    logger.info({ resource, endpoint }, 'a device plugin has registered');
    scope.run(`devices ${resource}`, (signal) => this.#follow(resource, plugin, signal));
  }

  async #follow(resource: string, plugin: DevicePlugin, signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    signal.addEventListener('abort', () => plugin[Symbol.dispose](), { once: true });
    const reason = await plugin.follow(() => this.onChange());
    if (signal.aborted || this.#plugins.get(resource) !== plugin) {
      return;
    }
    logger.warn({ resource, reason }, 'a device plugin has disconnected: its devices count as unhealthy');
    this.onChange();
    if (!(await pause(clock, STOP_GRACE.ms, signal)) || this.#plugins.get(resource) !== plugin) {
      return;
    }
    plugin.forget();
    this.onChange();
  }
}

/** Whether the name has a domain outside kubernetes.io. */
function isExtendedResource(name: string): boolean {
  const domain = name.slice(0, Math.max(0, name.indexOf('/')));
  return domain !== '' && !domain.endsWith('kubernetes.io') && !name.startsWith('requests.');
}
