import { createServer } from 'node:net';
import type { Random } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import {
  type ClusterConfig,
  type DnsPorts,
  type Ports,
  type PublishedPort,
  type StorePorts,
  usualPorts,
} from './config.ts';
import { RANDOM_PORTS_COUNT, RANDOM_PORTS_FROM, reservePort } from './port-reservations.ts';
import { publisherName } from './published-ports.ts';

/** How often a port may turn out to be taken. */
const TRIES_MAX = 1000;

/** Further members of the default cluster's store have ports at this distance, other daemons at the next. */
const STORE_STEP = 100;
const STEP = 10;

export interface PortWishes extends Pick<ClusterConfig, 'stores' | 'schedulers' | 'controllerManagers'> {
  /** The API server's port when the user asked for one. */
  readonly apiserver: number | undefined;
  /** What the cluster had before. */
  readonly recorded: Ports | undefined;
  /** Names of daemons that run already and hold their ports themselves. */
  readonly held: ReadonlySet<string>;
  /** Whether the API servers that run already are behind a balancer. */
  readonly wereBalanced: boolean;
  /** Name servers. */
  readonly dns: number;
  readonly hollowNodes: number;
  /** Whether there is a process of many hollow nodes. */
  readonly hollowProcess: boolean;
  readonly verticalPodAutoscaler: boolean;
  readonly published?: readonly (PublishedPort & { readonly health?: number })[];
  /** The cluster that may have the usual ports. */
  readonly isDefault: boolean;
  readonly random: Random;
  /** Whether nobody on this host listens on a port. @default asks the system */
  readonly isFree?: (port: number) => Promise<boolean>;
}

/**
 * Chooses ports for a cluster: the recorded ones where they are free; else for the cluster "default" the usual ones;
 * else any free ones, by chance, because several clusters may be started at the same moment. Only the API server's is
 * never moved once users have been told of it.
 */
export async function choosePorts(wishes: PortWishes): Promise<Ports> {
  const { recorded, isDefault, held } = wishes;
  const chooser = new Chooser(wishes);
  for (const { port } of wishes.published ?? []) chooser.take(port);
  const apiserver =
    wishes.apiserver ?? recorded?.apiserver ?? (await chooseApiserverPort(isDefault, wishes.random, wishes.isFree));
  chooser.take(apiserver);
  const usual = (port: number, offset = 0): number | undefined => (isDefault ? port + offset : undefined);
  const stores: StorePorts[] = [];
  for (let index = 0; index < wishes.stores; index++) {
    stores.push(await chooser.store(`store-${index + 1}`, recorded?.stores[index], index));
  }
  const several = async (name: string, count: number, was: readonly number[], first: number): Promise<number[]> => {
    const ports: number[] = [];
    for (let index = 0; index < count; index++) {
      ports.push(await chooser.port(`${name}-${index + 1}`, was[index], usual(first, index * STEP)));
    }
    return ports;
  };
  const [scheduler = 0] = usualPorts.schedulers;
  const [controllerManager = 0] = usualPorts.controllerManagers;
  const balanced = wishes.wereBalanced ? [...held].find((name) => name.startsWith('apiserver-')) : undefined;
  const kubelet = [...held].find((name) => name.startsWith('kubelet-')) ?? 'kubelet';
  return {
    apiserver,
    balanced: await chooser.port(balanced ?? 'apiserver', recorded?.balanced, usual(usualPorts.balanced)),
    balancerHealth: await chooser.port('balancer', recorded?.balancerHealth, usual(usualPorts.balancerHealth)),
    stores,
    schedulers: await several('scheduler', wishes.schedulers, recorded?.schedulers ?? [], scheduler),
    controllerManagers: await several(
      'controller-manager',
      wishes.controllerManagers,
      recorded?.controllerManagers ?? [],
      controllerManager,
    ),
    dns: await chooser.port('dns', recorded?.dns, usual(usualPorts.dns)),
    dnsHealth: await chooser.port('dns', recorded?.dnsHealth, usual(usualPorts.dnsHealth)),
    ...(await moreDns(wishes, chooser)),
    metricsServer: await chooser.port('metrics-server', recorded?.metricsServer, usual(usualPorts.metricsServer ?? 0)),
    localPath: await chooser.port('local-path', recorded?.localPath, usual(usualPorts.localPath ?? 0)),
    ingress: {
      http: await chooser.ownAddressPort('ingress', recorded?.ingress?.http, 80),
      https: await chooser.ownAddressPort('ingress', recorded?.ingress?.https, 443),
      health: await chooser.port('ingress', recorded?.ingress?.health, usual(usualPorts.ingress?.health ?? 0)),
    },
    hollowNodes: await chooser.port(
      kubelet,
      recorded?.hollowNodes,
      usual(usualPorts.hollowNodes),
      2 * Math.max(1, wishes.hollowNodes),
    ),
    ...(await hollowProcess(wishes, chooser)),
    ...(await verticalPodAutoscaler(wishes, chooser)),
    ...(await published(wishes, chooser)),
  };
}

/** People type it, so the cluster "default" has the usual one, or the next; others might be starting at the same moment. */
export async function chooseApiserverPort(
  isDefault: boolean,
  random: Random,
  isPortFree?: PortWishes['isFree'],
): Promise<number> {
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const port = isDefault ? usualPorts.apiserver + tries : RANDOM_PORTS_FROM + random.integer(RANDOM_PORTS_COUNT - 1);
    if (isPortFree === undefined ? (await reservePort(port)) && (await isFree(port)) : await isPortFree(port))
      return port;
  }
  throw new Failure(`Cannot find a free port from ${isDefault ? usualPorts.apiserver : RANDOM_PORTS_FROM} on`);
}

async function published(wishes: PortWishes, chooser: Chooser): Promise<Pick<Ports, 'published'>> {
  const ports = [];
  for (const { port, target, health } of wishes.published ?? [])
    ports.push({ port, target, health: await chooser.port(publisherName(port), health, undefined) });
  return ports.length === 0 ? {} : { published: ports };
}

async function hollowProcess(wishes: PortWishes, chooser: Chooser): Promise<Pick<Ports, 'hollowProcess'>> {
  const was = wishes.recorded?.hollowProcess;
  if (!wishes.hollowProcess) return was === undefined ? {} : { hollowProcess: was };
  return { hollowProcess: await chooser.port('hollow-nodes', was, undefined, 2) };
}

async function verticalPodAutoscaler(
  wishes: PortWishes,
  chooser: Chooser,
): Promise<Pick<Ports, 'verticalPodAutoscaler'>> {
  const was = wishes.recorded?.verticalPodAutoscaler;
  if (!wishes.verticalPodAutoscaler) return was === undefined ? {} : { verticalPodAutoscaler: was };
  return { verticalPodAutoscaler: await chooser.port('vertical-pod-autoscaler', was, undefined) };
}

async function moreDns(wishes: PortWishes, chooser: Chooser): Promise<Pick<Ports, 'moreDns'>> {
  const was = wishes.recorded?.moreDns ?? [];
  const servers: DnsPorts[] = [];
  for (let index = 0; index < Math.max(wishes.dns - 1, was.length); index++) {
    const name = `dns-${index + 2}`;
    servers.push({
      port: await chooser.port(name, was[index]?.port, undefined),
      health: await chooser.port(name, was[index]?.health, undefined),
    });
  }
  return servers.length === 0 ? {} : { moreDns: servers };
}

class Chooser {
  readonly #wishes: PortWishes;
  readonly #chosen = new Set<number>();
  readonly #isFree: (port: number) => Promise<boolean>;

  constructor(wishes: PortWishes) {
    this.#wishes = wishes;
    this.#isFree = wishes.isFree ?? isFree;
  }

  take(port: number): void {
    this.#chosen.add(port);
  }

  /** First of `count` free ports in a row. */
  async port(daemon: string, recorded: number | undefined, usual: number | undefined, count = 1): Promise<number> {
    if (recorded !== undefined && this.#wishes.held.has(daemon)) {
      this.#chosen.add(recorded);
      return recorded;
    }
    const preferred = recorded ?? usual;
    for (let tries = 0; tries < TRIES_MAX; tries++) {
      const random = RANDOM_PORTS_FROM + this.#wishes.random.integer(RANDOM_PORTS_COUNT - count);
      const port = tries === 0 && preferred !== undefined ? preferred : random;
      const run = Array.from({ length: count }, (_, index) => port + index);
      if (run.some((one) => this.#chosen.has(one))) continue;
      const needsReservation = port !== preferred && this.#wishes.isFree === undefined;
      if (needsReservation && (await Promise.all(run.map(reservePort))).includes(false)) continue;
      if (!(await Promise.all(run.map(this.#isFree))).every((free) => free)) continue;
      for (const one of run) this.#chosen.add(one);
      return port;
    }
    throw new Failure(`Cannot find a free port from ${RANDOM_PORTS_FROM} to ${RANDOM_PORTS_FROM + RANDOM_PORTS_COUNT}`);
  }

  /** On the address of the cluster's own network, only who listens on all addresses can be in the way. */
  async ownAddressPort(daemon: string, recorded: number | undefined, usual: number): Promise<number> {
    if (recorded !== undefined && this.#wishes.held.has(daemon)) return recorded;
    const preferred = recorded ?? usual;
    const isFreeHere = this.#wishes.isFree ?? isFreeOnLoopback;
    return (await isFreeHere(preferred)) ? preferred : this.port(daemon, undefined, undefined);
  }

  async store(daemon: string, recorded: StorePorts | undefined, index: number): Promise<StorePorts> {
    const [first] = usualPorts.stores;
    const usual = (port: number | undefined): number | undefined =>
      this.#wishes.isDefault && port !== undefined ? port + index * STORE_STEP : undefined;
    return {
      client: await this.port(daemon, recorded?.client, usual(first?.client)),
      peer: await this.port(daemon, recorded?.peer, usual(first?.peer)),
      metrics: await this.port(daemon, recorded?.metrics, usual(first?.metrics)),
    };
  }
}

export function portInUse(port: number, flag = '--port'): Failure {
  return new Failure(`Port ${port} is in use by another process: free it, or choose another with ${flag}`);
}

/** @returns false also where only root may open the port */
function isFreeOnLoopback(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** Whether nobody on this host listens on the port. */
export async function isFree(port: number): Promise<boolean> {
  // macOS lets a server listen on all addresses beside one that listens on loopback.
  return (await isFreeEverywhere(port)) && (await isFreeOnLoopback(port));
}

function isFreeEverywhere(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(false);
      else if (error.code === 'EACCES')
        reject(new Failure(`Port ${port} may only be opened by root: choose another with --port`));
      else reject(error);
    });
    server.listen({ port, host: '0.0.0.0', exclusive: true }, () => server.close(() => resolve(true)));
  });
}
