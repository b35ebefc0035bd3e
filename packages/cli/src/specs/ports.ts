import { createServer } from 'node:net';
import type { Random } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { RANDOM_PORTS_COUNT, RANDOM_PORTS_FROM, reservePort, reservePorts } from '../host/port-reservations.ts';
import {
  type ClusterConfig,
  type DnsPorts,
  defaultPorts,
  type Ports,
  type PublishedPort,
  type StorePorts,
} from '../state/config.ts';
import { publisherName } from './published-ports.ts';

/** The most ports to try before giving up. */
const TRIES_MAX = 1000;

/** In the default cluster, store members' ports are `STORE_STEP` apart, and those of other replicas `STEP`. */
const STORE_STEP = 100;
const STEP = 10;

export interface PortRequest extends Pick<ClusterConfig, 'stores' | 'schedulers' | 'controllerManagers'> {
  /** The value of `--port`, if given. */
  readonly apiserver: number | undefined;
  /** The cluster's previous ports. */
  readonly recorded: Ports | undefined;
  /** Ports to avoid even if they are free. */
  readonly taken?: readonly number[];
  /** Names of running daemons, which keep their ports. */
  readonly held: ReadonlySet<string>;
  /** Whether the running API servers are behind a balancer. */
  readonly wereBalanced: boolean;
  /** The number of DNS servers. */
  readonly dns: number;
  readonly hollowNodes: number;
  /** Whether the `hollow-nodes` daemon runs. */
  readonly hollowProcess: boolean;
  readonly verticalPodAutoscaler: boolean;
  readonly published?: readonly (PublishedPort & { readonly health?: number })[];
  /** Whether this is the cluster "default", the only one that gets the default ports. */
  readonly isDefault: boolean;
  readonly random: Random;
  /**
   * Whether a port is free on this host.
   * @default tries to bind it
   */
  readonly isFree?: (port: number) => Promise<boolean>;
}

/**
 * Chooses a cluster's ports: the recorded ones if they are free, else the default ones for the cluster "default", else
 * random free ones, because several clusters may start at once. The API server's port never changes by itself, because
 * users' kubeconfigs name it.
 */
export async function choosePorts(request: PortRequest): Promise<Ports> {
  const { recorded, isDefault, held } = request;
  const allocator = new PortAllocator(request);
  for (const port of request.taken ?? []) {
    allocator.take(port);
  }
  for (const { port } of request.published ?? []) {
    allocator.take(port);
  }
  const apiserver =
    request.apiserver ?? recorded?.apiserver ?? (await chooseApiserverPort(isDefault, request.random, request.isFree));
  allocator.take(apiserver);
  // The ports are reserved so that no other cluster draws them. If one has, the check of the user's ports reports it.
  if (request.isFree === undefined) {
    await reservePorts([apiserver, request.published?.map(({ port }) => port)]);
  }
  const stores: StorePorts[] = [];
  for (let index = 0; index < request.stores; index++) {
    stores.push(await allocator.store(`store-${index + 1}`, recorded?.stores[index], index));
  }
  const replicaPorts = async (
    name: string,
    count: number,
    previous: readonly number[],
    first: number,
  ): Promise<number[]> => {
    const ports: number[] = [];
    // With none of a kind, one port is kept all the same: the API server's flags name it.
    for (let index = 0; index < Math.max(count, 1); index++) {
      ports.push(await allocator.port(`${name}-${index + 1}`, previous[index], first + index * STEP));
    }
    return ports;
  };
  const [scheduler = 0] = defaultPorts.schedulers;
  const [controllerManager = 0] = defaultPorts.controllerManagers;
  const balanced = request.wereBalanced ? [...held].find((name) => name.startsWith('apiserver-')) : undefined;
  const kubelet = [...held].find((name) => name.startsWith('kubelet-')) ?? 'kubelet';
  return {
    apiserver,
    balanced: await allocator.port(balanced ?? 'apiserver', recorded?.balanced, defaultPorts.balanced),
    balancerHealth: await allocator.port('balancer', recorded?.balancerHealth, defaultPorts.balancerHealth),
    stores,
    schedulers: await replicaPorts('scheduler', request.schedulers, recorded?.schedulers ?? [], scheduler),
    controllerManagers: await replicaPorts(
      'controller-manager',
      request.controllerManagers,
      recorded?.controllerManagers ?? [],
      controllerManager,
    ),
    dns: await allocator.port('dns', recorded?.dns, defaultPorts.dns),
    dnsHealth: await allocator.port('dns', recorded?.dnsHealth, defaultPorts.dnsHealth),
    ...(await moreDns(request, allocator)),
    metricsServer: await allocator.port('metrics-server', recorded?.metricsServer, defaultPorts.metricsServer),
    localPath: await allocator.port('local-path', recorded?.localPath, defaultPorts.localPath),
    ingress: {
      http: await allocator.ownAddressPort('ingress', recorded?.ingress.http, 80),
      https: await allocator.ownAddressPort('ingress', recorded?.ingress.https, 443),
      health: await allocator.port('ingress', recorded?.ingress.health, defaultPorts.ingress.health),
    },
    hollowNodes: await allocator.port(
      kubelet,
      recorded?.hollowNodes,
      defaultPorts.hollowNodes,
      2 * Math.max(1, request.hollowNodes),
    ),
    ...(await hollowProcess(request, allocator)),
    ...(await verticalPodAutoscaler(request, allocator)),
    ...(await published(request, allocator)),
  };
}

/**
 * The cluster "default" gets 6443 or the next free port, since users type it. Others get a random one, to avoid races.
 */
export async function chooseApiserverPort(
  isDefault: boolean,
  random: Random,
  isPortFree?: PortRequest['isFree'],
): Promise<number> {
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const port = isDefault
      ? defaultPorts.apiserver + tries
      : RANDOM_PORTS_FROM + random.integer(RANDOM_PORTS_COUNT - 1);
    if (isPortFree === undefined ? (await reservePort(port)) && (await isFree(port)) : await isPortFree(port)) {
      return port;
    }
  }
  throw new Failure(`Cannot find a free port from ${isDefault ? defaultPorts.apiserver : RANDOM_PORTS_FROM} on`);
}

async function published(request: PortRequest, allocator: PortAllocator): Promise<Pick<Ports, 'published'>> {
  const ports = [];
  for (const { port, target, health } of request.published ?? []) {
    ports.push({ port, target, health: await allocator.port(publisherName(port), health, undefined) });
  }
  return ports.length === 0 ? {} : { published: ports };
}

async function hollowProcess(request: PortRequest, allocator: PortAllocator): Promise<Pick<Ports, 'hollowProcess'>> {
  const previous = request.recorded?.hollowProcess;
  if (!request.hollowProcess) {
    return previous === undefined ? {} : { hollowProcess: previous };
  }
  return { hollowProcess: await allocator.port('hollow-nodes', previous, undefined, 2) };
}

async function verticalPodAutoscaler(
  request: PortRequest,
  allocator: PortAllocator,
): Promise<Pick<Ports, 'verticalPodAutoscaler'>> {
  const previous = request.recorded?.verticalPodAutoscaler;
  if (!request.verticalPodAutoscaler) {
    return previous === undefined ? {} : { verticalPodAutoscaler: previous };
  }
  return { verticalPodAutoscaler: await allocator.port('vertical-pod-autoscaler', previous, undefined) };
}

async function moreDns(request: PortRequest, allocator: PortAllocator): Promise<Pick<Ports, 'moreDns'>> {
  const previous = request.recorded?.moreDns ?? [];
  const servers: DnsPorts[] = [];
  for (let index = 0; index < Math.max(request.dns - 1, previous.length); index++) {
    const name = `dns-${index + 2}`;
    servers.push({
      port: await allocator.port(name, previous[index]?.port, undefined),
      health: await allocator.port(name, previous[index]?.health, undefined),
    });
  }
  return servers.length === 0 ? {} : { moreDns: servers };
}

class PortAllocator {
  readonly #request: PortRequest;
  readonly #chosen = new Set<number>();
  readonly #isFree: (port: number) => Promise<boolean>;

  constructor(request: PortRequest) {
    this.#request = request;
    this.#isFree = request.isFree ?? isFree;
  }

  take(port: number): void {
    this.#chosen.add(port);
  }

  /** Chooses `count` consecutive free ports and returns the first. Only the cluster "default" gets `defaultPort`. */
  async port(
    daemon: string,
    recorded: number | undefined,
    defaultPort: number | undefined,
    count = 1,
  ): Promise<number> {
    if (recorded !== undefined && this.#request.held.has(daemon)) {
      this.#chosen.add(recorded);
      return recorded;
    }
    const preferred = recorded ?? (this.#request.isDefault ? defaultPort : undefined);
    for (let tries = 0; tries < TRIES_MAX; tries++) {
      const random = RANDOM_PORTS_FROM + this.#request.random.integer(RANDOM_PORTS_COUNT - count);
      const port = tries === 0 && preferred !== undefined ? preferred : random;
      const range = Array.from({ length: count }, (_, index) => port + index);
      if (range.some((candidate) => this.#chosen.has(candidate))) {
        continue;
      }
      const reserved = this.#request.isFree === undefined ? await Promise.all(range.map(reservePort)) : [];
      // The library's supervisor holds the reservations of its cluster's recorded ports.
      if (port !== recorded && reserved.includes(false)) {
        continue;
      }
      if (!(await Promise.all(range.map(this.#isFree))).every((free) => free)) {
        continue;
      }
      for (const candidate of range) {
        this.#chosen.add(candidate);
      }
      return port;
    }
    throw new Failure(`Cannot find a free port from ${RANDOM_PORTS_FROM} to ${RANDOM_PORTS_FROM + RANDOM_PORTS_COUNT}`);
  }

  /** Chooses a port on the cluster's own gateway address, where only a listener on all addresses can conflict. */
  async ownAddressPort(daemon: string, recorded: number | undefined, defaultPort: number): Promise<number> {
    if (recorded !== undefined && this.#request.held.has(daemon)) {
      return recorded;
    }
    const preferred = recorded ?? defaultPort;
    const isFreeHere = this.#request.isFree ?? isFreeOnLoopback;
    return (await isFreeHere(preferred)) ? preferred : this.port(daemon, undefined, undefined);
  }

  async store(daemon: string, recorded: StorePorts | undefined, index: number): Promise<StorePorts> {
    const [first] = defaultPorts.stores;
    const defaultPort = (port: number | undefined) => port && port + index * STORE_STEP;
    return {
      client: await this.port(daemon, recorded?.client, defaultPort(first?.client)),
      peer: await this.port(daemon, recorded?.peer, defaultPort(first?.peer)),
      metrics: await this.port(daemon, recorded?.metrics, defaultPort(first?.metrics)),
    };
  }
}

export function portInUse(port: number, flag = '--port'): Failure {
  return new Failure(`Port ${port} is in use by another process: free it, or choose another with ${flag}`);
}

/** @returns false also for a privileged port that this user cannot bind */
function isFreeOnLoopback(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** Whether the port is free on this host. */
export async function isFree(port: number): Promise<boolean> {
  // macOS lets a process bind 0.0.0.0 while another listens on loopback, so both must be checked.
  return (await isFreeEverywhere(port)) && (await isFreeOnLoopback(port));
}

function isFreeEverywhere(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') {
        resolve(false);
      } else if (error.code === 'EACCES') {
        reject(new Failure(`Port ${port} may only be opened by root: choose another with --port`));
      } else {
        reject(error);
      }
    });
    server.listen({ port, host: '0.0.0.0', exclusive: true }, () => server.close(() => resolve(true)));
  });
}
