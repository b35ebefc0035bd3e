import { isInCidr } from '@wherry/formats';
import {
  type Dataplane,
  type Endpoint,
  EndpointChooser,
  externalAddresses,
  type RuleChange,
  type ServiceRule,
} from '@wherry/proxy';
import { CLUSTER_CIDR, SERVICE_CIDR } from '../daemons/settings.ts';
import type { World } from '../process/world.ts';

/** The first packet of a connection. */
export interface Packet extends Endpoint {
  readonly protocol: 'tcp' | 'udp';
  readonly sourceIp: string;
}

/** The Service rules in a node's kernel. */
export class ServiceRules implements Dataplane {
  readonly mode = 'nftables';
  readonly #world: World;
  readonly #choosers = new Map<string, EndpointChooser>();
  readonly #nodeIp: string;

  constructor(world: World, nodeIp: string) {
    this.#world = world;
    this.#nodeIp = nodeIp;
  }

  /** @returns where the packet goes: its own destination if no rule applies */
  translate(packet: Packet): Endpoint | 'reject' | 'drop' {
    const { protocol, ip, port, sourceIp } = packet;
    for (const chooser of this.#choosers.values()) {
      const { rule } = chooser;
      const isAddressed = rule.port === port && (rule.clusterIp === ip || externalAddresses(rule).includes(ip));
      const isNodePort = ip === this.#nodeIp && rule.nodePort === port;
      if (rule.protocol !== protocol || !(isAddressed || isNodePort)) {
        continue;
      }
      const traffic = rule.clusterIp === ip ? 'internal' : 'external';
      const [endpoint] = chooser.candidates(traffic, sourceIp);
      if (endpoint === undefined) {
        return rule[traffic].kind === 'drop' ? 'drop' : 'reject';
      }
      chooser.chosen(sourceIp, endpoint);
      return endpoint;
    }
    if ([...this.#choosers.values()].some(({ rule }) => rule.clusterIp === ip)) {
      return 'reject';
    }
    return isInCidr(ip, SERVICE_CIDR) ? 'drop' : packet;
  }

  async resync(rules: readonly ServiceRule[]): Promise<void> {
    const wanted = new Set(rules.map(({ key }) => key));
    for (const key of this.#choosers.keys()) {
      if (!wanted.has(key)) {
        this.#choosers.delete(key);
      }
    }
    for (const rule of rules) {
      this.#set(rule);
    }
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    for (const change of changes) {
      if (change.kind === 'remove') {
        this.#choosers.delete(change.previous.key);
      } else {
        this.#set(change.rule);
      }
    }
  }

  /** A rule that changes keeps its clients' session affinity. */
  #set(rule: ServiceRule): void {
    const { clock, random } = this.#world;
    const isInside = (ip: string) => ip === this.#nodeIp || isInCidr(ip, CLUSTER_CIDR);
    const chooser = this.#choosers.get(rule.key) ?? new EndpointChooser(rule, clock, random, isInside);
    chooser.rule = rule;
    this.#choosers.set(rule.key, chooser);
  }

  isIntact = async () => true;
  unserved = () => [];
  close = async () => undefined;
  cleanUp = async () => this.#choosers.clear();
}
