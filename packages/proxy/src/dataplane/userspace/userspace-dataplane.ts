import type { Clock, Logger, Random, RunCommand } from '@wherry/daemon';
import { familyOf, messageOf } from '@wherry/formats';
import { blockContains } from '../../plan/address-ranges.ts';
import { familiesOf } from '../../plan/addresses.ts';
import type { RuleChange } from '../../plan/difference.ts';
import { externalAddresses, type ServiceRule } from '../../plan/service-rules.ts';
import type { Ranges } from '../../plan/skeleton.ts';
import type { Dataplane, Unserved } from '../dataplane.ts';
import { EndpointChooser } from './endpoint-chooser.ts';
import { ActiveClients, type Listener, type ListenerOptions } from './listener.ts';
import { LoopbackAddresses } from './loopback-addresses.ts';
import { ReadMemory } from './read-memory.ts';
import { TcpListener } from './tcp-listener.ts';
import { UdpListener } from './udp-listener.ts';

/** Concurrent TCP connections and UDP sessions. Further ones are reset or dropped. */
const CLIENTS_MAX = 10_000;

export interface UserspaceDataplaneOptions {
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  readonly ranges: Pick<Ranges, 'clusterCidrs' | 'nodePortCidrs'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

type ListenAddress = Pick<ListenerOptions, 'address' | 'port' | 'kind'>;

interface Served {
  readonly chooser: EndpointChooser;
  readonly listeners: ReadonlyMap<string, Listener>;
}

/**
 * Serves Services from listening sockets of this process. It needs the right to add the Services' addresses to the
 * node; `unserved` lists what it cannot listen on. Endpoints see the node's address as the client's. A Service without
 * endpoints refuses connections, also where the kernel modes would drop them.
 */
export class UserspaceDataplane implements Dataplane {
  readonly mode = 'userspace';
  readonly #options: UserspaceDataplaneOptions;
  readonly #addresses: LoopbackAddresses;
  readonly #clients = new ActiveClients(CLIENTS_MAX);
  readonly #memory = new ReadMemory();
  readonly #rules = new Map<string, ServiceRule>();
  readonly #served = new Map<string, Served>();
  readonly #unserved = new Map<string, string>();
  /** The node's address families at the last change. */
  #families = familiesOf([]);

  constructor(options: UserspaceDataplaneOptions) {
    this.#options = options;
    this.#addresses = new LoopbackAddresses(options.run);
  }

  async resync(rules: readonly ServiceRule[]): Promise<void> {
    await this.#addresses.discover();
    const before = [...this.#rules.keys()];
    this.#rules.clear();
    for (const rule of rules) {
      this.#rules.set(rule.key, rule);
    }
    await this.#serve(new Set(before.filter((key) => !this.#rules.has(key))), rules);
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    const gone = new Set<string>();
    const changed: ServiceRule[] = [];
    for (const change of changes) {
      if (change.kind === 'remove') {
        this.#rules.delete(change.previous.key);
        gone.add(change.previous.key);
      } else {
        this.#rules.set(change.rule.key, change.rule);
        changed.push(change.rule);
      }
    }
    await this.#serve(gone, changed);
  }

  /** Checks only the addresses, since another program cannot close this process's sockets. */
  async isIntact(): Promise<boolean> {
    await this.#addresses.discover();
    if (familiesOf(this.#options.localAddresses()).size !== this.#families.size) {
      return false;
    }
    return [...this.#wantedAddresses()].every((ip) => this.#addresses.has(ip));
  }

  unserved(): readonly Unserved[] {
    return [...this.#unserved].map(([key, why]) => ({ key, why }));
  }

  async close(): Promise<void> {
    for (const { listeners } of this.#served.values()) {
      for (const listener of listeners.values()) {
        listener.close();
      }
    }
    this.#served.clear();
    this.#clients.endAll();
  }

  cleanUp(): Promise<void> {
    return this.#addresses.removeAll();
  }

  async #serve(gone: ReadonlySet<string>, changed: readonly ServiceRule[]): Promise<void> {
    for (const key of gone) {
      for (const listener of this.#served.get(key)?.listeners.values() ?? []) {
        listener.close();
      }
      this.#served.delete(key);
      this.#unserved.delete(key);
    }
    this.#families = familiesOf(this.#options.localAddresses());
    const problem = await this.#addresses.hold(this.#wantedAddresses());
    if (problem !== undefined) {
      this.#options.logger.warn({ problem }, 'cannot give the node all service addresses');
    }
    for (const rule of changed) {
      await this.#serveRule(rule);
    }
  }

  async #serveRule(rule: ServiceRule): Promise<void> {
    const { clock, random } = this.#options;
    const before = this.#served.get(rule.key);
    const chooser = before?.chooser ?? new EndpointChooser(rule, clock, random, (ip) => this.#isInside(ip));
    chooser.rule = rule;
    const wanted = this.#listenAddresses(rule);
    const listeners = new Map<string, Listener>();
    for (const [id, listener] of before?.listeners ?? []) {
      if (!wanted.has(id)) {
        listener.close();
      } else {
        listener.refresh();
        listeners.set(id, listener);
      }
    }
    const problems: string[] = rule.protocol === 'sctp' ? ['SCTP needs the kernel'] : [];
    if (!this.#families.has(familyOf(rule.clusterIp))) {
      problems.push('this node has no address of that family');
    }
    for (const [id, { address, port, kind }] of wanted) {
      if (listeners.has(id) || rule.protocol === 'sctp') {
        continue;
      }
      const admits = sourceRangeFilter(chooser, address);
      const options = { address, port, kind, chooser, clock, load: this.#clients, memory: this.#memory, admits };
      const listener = rule.protocol === 'udp' ? new UdpListener(options) : new TcpListener(options);
      try {
        await listener.open();
        listeners.set(id, listener);
      } catch (error) {
        listener.close();
        problems.push(messageOf(error));
      }
    }
    this.#served.set(rule.key, { chooser, listeners });
    if (problems.length === 0) {
      this.#unserved.delete(rule.key);
    } else {
      this.#unserved.set(rule.key, problems.join('; '));
    }
  }

  /** The addresses to listen on. There are none without endpoints, so that the kernel refuses connections. */
  #listenAddresses(rule: ServiceRule): ReadonlyMap<string, ListenAddress> {
    const listeners = new Map<string, ListenAddress>();
    if (!this.#families.has(familyOf(rule.clusterIp))) {
      return listeners;
    }
    const add = (address: string, port: number, kind: 'internal' | 'external') =>
      listeners.set(`${kind} ${address}:${port}`, { address, port, kind });
    if (rule.internal.kind === 'forward') {
      add(rule.clusterIp, rule.port, 'internal');
    }
    const outside = rule.keepsClientAddress ? [rule.external, rule.shortcut] : [rule.external];
    if (!outside.some((target) => target.kind === 'forward')) {
      return listeners;
    }
    for (const ip of externalAddresses(rule)) {
      add(ip, rule.port, 'external');
    }
    if (rule.nodePort === 0) {
      return listeners;
    }
    for (const address of this.#nodePortAddresses(rule)) {
      add(address, rule.nodePort, 'external');
    }
    return listeners;
  }

  #nodePortAddresses(rule: ServiceRule): readonly string[] {
    const { ranges, localAddresses } = this.#options;
    const family = familyOf(rule.clusterIp);
    const cidrs = ranges.nodePortCidrs.filter((cidr) => familyOf(cidr) === family);
    // A UDP reply must come from the address that the client sent to, so each address has its own socket.
    if (cidrs.length === 0 && rule.protocol === 'tcp') {
      return [family === 'IPv4' ? '0.0.0.0' : '::'];
    }
    return [...localAddresses()].filter((address) => {
      if (familyOf(address) !== family || this.#addresses.has(address) || isWithin(address, NO_NODE_PORTS)) {
        return false;
      }
      return cidrs.length === 0 || isWithin(address, cidrs);
    });
  }

  #wantedAddresses(): ReadonlySet<string> {
    const rules = [...this.#rules.values()].filter((rule) => this.#families.has(familyOf(rule.clusterIp)));
    return new Set(rules.flatMap((rule) => [rule.clusterIp, ...externalAddresses(rule)]));
  }

  #isInside(clientIp: string): boolean {
    const { localAddresses, ranges } = this.#options;
    return localAddresses().has(clientIp) || isWithin(clientIp, ranges.clusterCidrs);
  }
}

/** Source ranges apply to load balancer IPs only. The rule is read for each client, since it may change. */
function sourceRangeFilter(chooser: EndpointChooser, address: string): (clientIp: string) => boolean {
  return (clientIp) => {
    const { sourceRanges, loadBalancerIps } = chooser.rule;
    if (sourceRanges.length === 0 || !loadBalancerIps.includes(address)) {
      return true;
    }
    return isWithin(clientIp, sourceRanges);
  };
}

/** NodePorts are not served on loopback and link-local addresses. */
const NO_NODE_PORTS = ['127.0.0.0/8', '::1/128', 'fe80::/10'];

function isWithin(address: string, cidrs: readonly string[]): boolean {
  return cidrs.some((cidr) => blockContains(address, cidr));
}
