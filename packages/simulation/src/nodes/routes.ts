// The way of a connection: the rules of the node that it starts on or is addressed to, then the route to a pod.
import { type ApiRequest, readBody } from '@wherry/client';
import { formatHostPort, isInCidr, parseIp } from '@wherry/formats';
import type { PodResponse, RequestDetails } from '../containers/host.ts';
import { HttpTransport } from '../network/http.ts';
import type { Network, NetworkHost } from '../network/network.ts';
import type { SimulatedNode } from './node.ts';
import { lookUp, type ResolverFiles } from './resolver.ts';
import { CLIENT_HEADER, type PodNetwork, type Sandbox } from './sandbox.ts';
import type { Packet } from './service-rules.ts';

/** Who opens a connection: a pod, a node, or a machine outside the cluster. */
export interface Origin {
  readonly host: NetworkHost;
  readonly ip: string;
  readonly node?: SimulatedNode;
  readonly sandbox?: Sandbox;
  /** This is set for a client that resolves names without being a pod. */
  readonly resolver?: ResolverFiles;
}

export interface Route {
  /** The client, on the machine that forwards its packets. */
  readonly from: NetworkHost;
  readonly address: string;
}

/** What ICMP reports, and why if that is due to the simulation. */
type Refusal = { readonly code: 'ECONNREFUSED' | 'EHOSTUNREACH'; readonly note?: string };

export class Routes {
  readonly #network: Network;
  readonly #nodes: ReadonlyMap<string, SimulatedNode>;

  constructor(network: Network, nodes: ReadonlyMap<string, SimulatedNode>) {
    this.#network = network;
    this.#nodes = nodes;
  }

  /**
   * A request on a new connection.
   * @throws Error with the `code` that Node.js gives, or the signal's reason
   */
  async get(origin: Origin, url: URL, signal: AbortSignal, details: RequestDetails = {}): Promise<PodResponse> {
    const defaultPort = url.protocol === 'https:' ? 443 : 80;
    const route = await this.open(origin, url.hostname, Number(url.port || defaultPort), signal);
    const transport = new HttpTransport(this.#network, route.from, route.address);
    const method = (details.method ?? 'GET') as ApiRequest['method'];
    const sent = { host: url.host, ...details.headers, [CLIENT_HEADER]: origin.ip };
    const response = await transport.request({ method, path: url.pathname + url.search, headers: sent, signal });
    const { 'content-type': contentType = 'text/plain', ...headers } = response.headers as Record<string, string>;
    return { status: response.status, body: String(await readBody(response)), contentType, headers };
  }

  /** What the programs of a pod can reach. */
  networkOf(origin: Origin): PodNetwork {
    return {
      request: (url, details, signal) => this.get(origin, url, signal, details),
      connect: async (name, port, signal) => {
        await this.open(origin, name, port, signal);
      },
      lookUp: (name) => this.#lookUp(origin, name),
    };
  }

  #lookUp(origin: Origin, name: string): ReturnType<typeof lookUp> {
    const routeTo = (server: string) => {
      const route = this.#find(origin, { protocol: 'udp', ip: server, port: 53, sourceIp: origin.ip });
      return route !== undefined && 'code' in route ? route.code : route;
    };
    return lookUp(name, origin.resolver ?? filesOf(origin), this.#network, origin.host, routeTo);
  }

  /** Finds the way of a TCP connection. If its packets are lost, it waits for the signal. */
  async open(origin: Origin, name: string, port: number, signal: AbortSignal): Promise<Route> {
    const aborted = () =>
      new Promise<never>((_, reject) => {
        signal.throwIfAborted();
        signal.addEventListener('abort', () => reject(signal.reason), { once: true });
      });
    let found = name;
    if (!parseIp(name)) {
      const { addresses } = await Promise.race([this.#lookUp(origin, name), aborted()]);
      found = addresses[0] ?? name;
    }
    const ip = found.startsWith('127.') ? origin.ip : found;
    const route = this.#find(origin, { protocol: 'tcp', ip, port, sourceIp: origin.ip });
    if (route === undefined) {
      return aborted();
    }
    if ('code' in route) {
      throw Object.assign(new Error(`connect ${route.code} ${formatHostPort(found, port)}`), route);
    }
    return route;
  }

  /** @returns undefined if the packet is lost */
  #find(origin: Origin, packet: Packet): Route | Refusal | undefined {
    const nodes = [...this.#nodes.values()];
    const entry = nodes.find(({ ip }) => ip === packet.ip) ?? origin.node;
    const from = { life: origin.host.life, machine: entry?.name ?? origin.host.machine };
    if (origin.sandbox?.isUnplugged || this.#network.isBlocked(origin.host.machine, from.machine)) {
      return undefined;
    }
    const target = entry === undefined ? packet : (hostPortOf(entry, packet) ?? entry.rules.translate(packet));
    if (typeof target === 'string') {
      return target === 'drop' ? undefined : { code: 'ECONNREFUSED' };
    }
    const owner = nodes.find(({ ip, podCidr }) => ip === target.ip || (podCidr && isInCidr(target.ip, podCidr)));
    if (owner !== undefined && this.#network.isBlocked(from.machine, owner.name)) {
      return undefined;
    }
    if (owner !== undefined && owner.ip !== target.ip) {
      const sandbox = owner.runtime.sandbox(({ ip }) => ip === target.ip);
      if (sandbox === undefined) {
        return { code: 'EHOSTUNREACH' };
      }
      if (sandbox.isUnplugged) {
        return undefined;
      }
    }
    const address = formatHostPort(target.ip, target.port);
    if (owner === undefined || this.#network.listens(address)) {
      return { from, address };
    }
    const what = owner.runtime.notSimulatedAt(target.ip);
    return { code: 'ECONNREFUSED', ...(what && { note: `${what} is not simulated, so its pod listens on no port` }) };
  }
}

function hostPortOf({ ip: nodeIp, hostPorts }: SimulatedNode, { protocol, ip, port }: Packet) {
  const found = hostPorts.find((each) => each.hostPort === port && each.protocol.toLowerCase() === protocol);
  return found && ip === nodeIp ? { ip: found.podIp, port: found.containerPort } : undefined;
}

/** Empty for anything but a pod. */
function filesOf({ node, sandbox }: Origin): ResolverFiles {
  const read = (file: string) => node?.runtime.files.get(`${sandbox?.spec.pod.uid}/${file}`) ?? '';
  return { etcHosts: read('etcHosts'), resolvConf: read('resolvConf') };
}
