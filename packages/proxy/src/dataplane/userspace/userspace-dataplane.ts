import type { Clock, Logger, Random, RunCommand, Scope } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';
import { blockContains } from '../../plan/address-ranges.ts';
import { familiesOf } from '../../plan/addresses.ts';
import type { RuleChange } from '../../plan/difference.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';
import type { Ranges } from '../../plan/skeleton.ts';
import type { Dataplane, Unserved } from '../dataplane.ts';
import { EndpointChooser } from './endpoint-chooser.ts';
import { type Door, Load } from './listener.ts';
import { LoopbackAddresses } from './loopback-addresses.ts';
import { ReadMemory } from './read-memory.ts';
import { TcpDoor } from './tcp-listener.ts';
import { UdpDoor } from './udp-listener.ts';

/** TCP connections and UDP clients served at once; more are reset or ignored. */
const CLIENTS_MAX = 10_000;

export interface UserspaceDataplaneOptions {
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  readonly ranges: Pick<Ranges, 'clusterCidrs' | 'nodePortCidrs'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly scope: Scope;
}

interface Served {
  readonly chooser: EndpointChooser;
  readonly doors: ReadonlyMap<string, Door>;
}

/**
 * Services as listening sockets of this process. It must be able to give the node the services' addresses; what it
 * cannot listen on it names in `unserved`. Endpoints see the node's address, and a service without endpoints
 * refuses connections, also where the kernel's rules would drop them.
 */
export class UserspaceDataplane implements Dataplane {
  readonly mode = 'userspace';
  readonly #options: UserspaceDataplaneOptions;
  readonly #addresses: LoopbackAddresses;
  readonly #load = new Load(CLIENTS_MAX);
  readonly #memory = new ReadMemory();
  readonly #rules = new Map<string, ServiceRule>();
  readonly #served = new Map<string, Served>();
  readonly #unserved = new Map<string, string>();
  /** Of this node, when its services were last looked at. */
  #families = familiesOf([]);

  constructor(options: UserspaceDataplaneOptions) {
    this.#options = options;
    this.#addresses = new LoopbackAddresses(options.run);
  }

  async resync(rules: readonly ServiceRule[]): Promise<void> {
    await this.#addresses.discover();
    const gone = new Set(this.#rules.keys());
    this.#rules.clear();
    for (const rule of rules) {
      this.#rules.set(rule.key, rule);
      gone.delete(rule.key);
    }
    await this.#serve(gone, rules);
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

  /** Sockets cannot be taken away from outside; addresses can. */
  async isIntact(): Promise<boolean> {
    await this.#addresses.discover();
    if (familiesOf(this.#options.localAddresses()).size !== this.#families.size) return false;
    return [...this.#wantedAddresses()].every((ip) => this.#addresses.has(ip));
  }

  unserved(): readonly Unserved[] {
    return [...this.#unserved].map(([key, why]) => ({ key, why }));
  }

  async close(): Promise<void> {
    for (const { doors } of this.#served.values()) for (const door of doors.values()) door.close();
    this.#served.clear();
    this.#load.endAll();
  }

  cleanUp(): Promise<void> {
    return this.#addresses.removeAll();
  }

  async #serve(gone: ReadonlySet<string>, changed: readonly ServiceRule[]): Promise<void> {
    for (const key of gone) {
      for (const door of this.#served.get(key)?.doors.values() ?? []) door.close();
      this.#served.delete(key);
      this.#unserved.delete(key);
    }
    this.#families = familiesOf(this.#options.localAddresses());
    const problem = await this.#addresses.hold(this.#wantedAddresses());
    if (problem !== undefined) this.#options.logger.warn({ problem }, 'cannot give the node all service addresses');
    for (const rule of changed) await this.#serveRule(rule);
  }

  async #serveRule(rule: ServiceRule): Promise<void> {
    const { clock, random } = this.#options;
    const before = this.#served.get(rule.key);
    const chooser = before?.chooser ?? new EndpointChooser(rule, clock, random, (ip) => this.#isInside(ip));
    chooser.rule = rule;
    const wanted = this.#doorsOf(rule);
    const doors = new Map<string, Door>();
    for (const [id, door] of before?.doors ?? []) {
      if (!wanted.has(id)) door.close();
      else {
        door.refresh();
        doors.set(id, door);
      }
    }
    const problems: string[] = rule.protocol === 'sctp' ? ['SCTP needs the kernel'] : [];
    if (!this.#families.has(familyOf(rule.clusterIp))) problems.push('this node has no address of that family');
    for (const [id, { address, port, kind }] of wanted) {
      if (doors.has(id) || rule.protocol === 'sctp') continue;
      const admits = admission(chooser, address);
      const options = { address, port, kind, chooser, clock, load: this.#load, memory: this.#memory, admits };
      const door = rule.protocol === 'udp' ? new UdpDoor(options) : new TcpDoor(options);
      try {
        await door.open();
        doors.set(id, door);
      } catch (error) {
        door.close();
        problems.push(error instanceof Error ? error.message : String(error));
      }
    }
    this.#served.set(rule.key, { chooser, doors });
    if (problems.length === 0) this.#unserved.delete(rule.key);
    else this.#unserved.set(rule.key, problems.join('; '));
  }

  /** Where the rule is to listen: nowhere when nobody may come in, so that the kernel refuses for us. */
  #doorsOf(rule: ServiceRule): ReadonlyMap<string, { address: string; port: number; kind: 'internal' | 'external' }> {
    const doors = new Map<string, { address: string; port: number; kind: 'internal' | 'external' }>();
    if (!this.#families.has(familyOf(rule.clusterIp))) return doors;
    const add = (address: string, port: number, kind: 'internal' | 'external') =>
      doors.set(`${kind} ${address}:${port}`, { address, port, kind });
    if (rule.internal.kind === 'forward') add(rule.clusterIp, rule.port, 'internal');
    const outside = rule.keepsClientAddress ? [rule.external, rule.shortcut] : [rule.external];
    if (!outside.some((target) => target.kind === 'forward')) return doors;
    for (const ip of outerIps(rule)) add(ip, rule.port, 'external');
    if (rule.nodePort === 0) return doors;
    for (const address of this.#nodePortAddresses(rule)) add(address, rule.nodePort, 'external');
    return doors;
  }

  #nodePortAddresses(rule: ServiceRule): readonly string[] {
    const { ranges, localAddresses } = this.#options;
    const family = familyOf(rule.clusterIp);
    const cidrs = ranges.nodePortCidrs.filter((cidr) => familyOf(cidr) === family);
    // An answer by UDP must come from the address that was asked, so each has a socket of its own.
    if (cidrs.length === 0 && rule.protocol === 'tcp') return [family === 'IPv4' ? '0.0.0.0' : '::'];
    return [...localAddresses()].filter((address) => {
      if (familyOf(address) !== family || this.#addresses.has(address) || isWithin(address, NO_NODE_PORTS))
        return false;
      return cidrs.length === 0 || isWithin(address, cidrs);
    });
  }

  #wantedAddresses(): ReadonlySet<string> {
    const rules = [...this.#rules.values()].filter((rule) => this.#families.has(familyOf(rule.clusterIp)));
    return new Set(rules.flatMap((rule) => [rule.clusterIp, ...outerIps(rule)]));
  }

  #isInside(clientIp: string): boolean {
    const { localAddresses, ranges } = this.#options;
    return localAddresses().has(clientIp) || isWithin(clientIp, ranges.clusterCidrs);
  }
}

function outerIps(rule: ServiceRule): readonly string[] {
  return [...new Set([...rule.externalIps, ...rule.loadBalancerIps])];
}

/** Source ranges hold for load balancer addresses only; the rule may change while the door is open. */
function admission(chooser: EndpointChooser, address: string): (clientIp: string) => boolean {
  return (clientIp) => {
    const { sourceRanges, loadBalancerIps } = chooser.rule;
    if (sourceRanges.length === 0 || !loadBalancerIps.includes(address)) return true;
    return isWithin(clientIp, sourceRanges);
  };
}

/** Loopback, and addresses that mean nothing without their link. */
const NO_NODE_PORTS = ['127.0.0.0/8', '::1/128', 'fe80::/10'];

function isWithin(address: string, cidrs: readonly string[]): boolean {
  return cidrs.some((cidr) => blockContains(address, cidr));
}
