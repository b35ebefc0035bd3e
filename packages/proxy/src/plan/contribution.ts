import { fnv1a64 } from '@wherry/formats';
import { endpointsOf } from './difference.ts';
import { type Endpoint, endpointKey, placeEndpoints } from './endpoints.ts';
import { boundAddresses } from './ipvs-table.ts';
import { NFT_SYNTAX, type NftSyntax } from './nft-syntax.ts';
import { externalAddresses, type ServiceRule, type Target } from './service-rules.ts';
import {
  endpointMap,
  type FrontendKind,
  SHORTCUT_SLOT_FIRST,
  shortcutRules,
  slotLookup,
  type TableOptions,
} from './skeleton.ts';

/** An element of one of the table's maps or sets. `data` is the map's value, and empty in a set. */
export interface Element {
  readonly set: string;
  readonly key: string;
  readonly data: string;
}

/** What one Service port adds to the table. Chains and sets with the same name are identical in all contributions. */
export interface Contribution {
  readonly elements: readonly Element[];
  readonly chains: ReadonlyMap<string, readonly string[]>;
  /** The chains that are never deleted, because recreating them costs more than keeping them. */
  readonly keptChains: ReadonlySet<string>;
  /** This rule's dynamic sets: name → declaration. */
  readonly sets: ReadonlyMap<string, string>;
  /** The endpoints in slot order, as input to the next contribution of the same rule. */
  readonly slots: EndpointSlots;
}

export interface EndpointSlots {
  readonly internal: readonly Endpoint[];
  readonly external: readonly Endpoint[];
  readonly shortcut: readonly Endpoint[];
}

const NO_SLOTS: EndpointSlots = { internal: [], external: [], shortcut: [] };

/** Size of an endpoint's session affinity set. Entries leave it by their timeout. */
const AFFINITY_CLIENTS_MAX = 65_535;

/** A shared chain for more endpoints than this is rarely reused, so it is deleted with its last user. */
const KEPT_ENDPOINTS_MAX = 32;

/** Translates one Service port to nftables. `previous` keeps endpoints in their slots. */
export function contributionOf(
  rule: ServiceRule,
  options: TableOptions,
  previous: EndpointSlots = NO_SLOTS,
): Contribution {
  const place = (frontend: keyof EndpointSlots): readonly Endpoint[] =>
    placeEndpoints(previous[frontend], endpointsOf(rule[frontend]));
  const slots: EndpointSlots = {
    internal: place('internal'),
    external: place('external'),
    shortcut: place('shortcut'),
  };
  const builder = new Builder(rule, options, slots);
  builder.clusterIp();
  for (const ip of externalAddresses(rule)) {
    builder.externalIp(ip);
  }
  if (rule.sourceRanges.length > 0) {
    for (const ip of rule.loadBalancerIps) {
      builder.firewall(ip);
    }
  }
  if (rule.nodePort !== 0) {
    builder.nodePort();
  }
  const { elements, chains, keptChains, sets } = builder;
  return { elements, chains, keptChains, sets, slots };
}

interface Frontend {
  readonly kind: FrontendKind;
  /** Key in the verdict maps. */
  readonly key: string;
  /** Key in the endpoint maps, without the slot number. */
  readonly slotKey: string;
}

class Builder {
  readonly elements: Element[] = [];
  readonly chains = new Map<string, readonly string[]>();
  readonly keptChains = new Set<string>();
  readonly sets = new Map<string, string>();
  readonly #rule: ServiceRule;
  readonly #options: TableOptions;
  readonly #slots: EndpointSlots;
  readonly #syntax: NftSyntax;

  constructor(rule: ServiceRule, options: TableOptions, slots: EndpointSlots) {
    this.#rule = rule;
    this.#options = options;
    this.#slots = slots;
    this.#syntax = NFT_SYNTAX[options.family];
    for (const { ip } of [...slots.internal, ...slots.external, ...slots.shortcut]) {
      this.#element('hairpins', `${ip} . ${ip}`, '');
    }
    if (options.ipvs === undefined) {
      return;
    }
    for (const ip of boundAddresses(rule, options.ipvs.nodeAddresses)) {
      this.#element('ipvs-ips', ip, '');
    }
  }

  clusterIp(): void {
    const rule = this.#rule;
    const frontend = this.#serviceFrontend(rule.clusterIp);
    this.#element('cluster-ips', rule.clusterIp, '');
    if (rule.internal.kind !== 'forward') {
      this.#refuse(frontend, rule.internal);
    } else {
      this.#element('services', frontend.key, `goto ${this.#frontendChain('service', frontend, [], 'internal', 0)}`);
    }
  }

  /** Under externalTrafficPolicy Cluster all traffic is masqueraded; under Local only traffic from this node. */
  externalIp(ip: string): void {
    this.#externalFrontend(this.#serviceFrontend(ip));
  }

  /** Enforces loadBalancerSourceRanges. Services with the same ranges share a chain. */
  firewall(ip: string): void {
    const { sourceRanges } = this.#rule;
    const chain = `admit-${fnv1a64(sourceRanges.join())}`;
    this.chains.set(chain, [`${this.#syntax.ip} saddr { ${sourceRanges.join(', ')} } return`, 'drop']);
    this.#element('firewalls', this.#serviceFrontend(ip).key, `goto ${chain}`);
  }

  nodePort(): void {
    const { protocol, nodePort } = this.#rule;
    this.#externalFrontend({ kind: 'node-port', key: `${protocol} . ${nodePort}`, slotKey: `${nodePort}` });
  }

  #serviceFrontend(ip: string): Frontend {
    const { protocol, port } = this.#rule;
    return { kind: 'service', key: `${ip} . ${protocol} . ${port}`, slotKey: `${ip} . ${port}` };
  }

  #externalFrontend(frontend: Frontend): void {
    const { external, shortcut, keepsClientAddress } = this.#rule;
    const { kind, key } = frontend;
    if (external.kind !== 'forward') {
      this.#refuse(frontend, external);
    }
    if (keepsClientAddress) {
      if (shortcut.kind !== 'forward') {
        return;
      }
      const bypass = this.#frontendChain(`${kind}-shortcut`, frontend, [], 'shortcut', SHORTCUT_SLOT_FIRST);
      this.#element(`${kind}-shortcuts`, key, `goto ${bypass}`);
      const chain = this.#frontendChain(`${kind}-local`, frontend, shortcutRules(kind, this.#options), 'external', 0);
      this.#element(`${kind}s`, key, `goto ${chain}`);
    } else if (external.kind === 'forward') {
      const chain = this.#frontendChain(`${kind}-external`, frontend, ['jump mark-for-masquerade'], 'external', 0);
      this.#element(`${kind}s`, key, `goto ${chain}`);
    }
  }

  /**
   * The chain that a frontend jumps to. All frontends with the same number of endpoints share one, unless the Service
   * has session affinity.
   */
  #frontendChain(
    name: string,
    frontend: Frontend,
    before: readonly string[],
    slots: keyof EndpointSlots,
    first: number,
  ): string {
    const { affinitySeconds, protocol } = this.#rule;
    const isLeftToIpvs = this.#options.ipvs !== undefined && slots !== 'shortcut';
    const endpoints = isLeftToIpvs ? [] : this.#slots[slots];
    if (affinitySeconds > 0 && !isLeftToIpvs) {
      return this.#affinityChain(name, before, endpoints);
    }
    endpoints.forEach(({ ip, port }, index) => {
      this.#element(endpointMap(frontend.kind, protocol), `${frontend.slotKey} . ${first + index}`, `${ip} . ${port}`);
    });
    const rules = [...before];
    if (endpoints.length > 0) {
      rules.push(...slotLookup(this.#options, frontend.kind, protocol, endpoints.length, first));
    }
    // A packet that read its verdict just before a commit and its slot just after may find the last slot deleted.
    if (endpoints.length > 1) {
      rules.push(...slotLookup(this.#options, frontend.kind, protocol, 1, first));
    }
    const chain = `${name}-${protocol}-${endpoints.length}`;
    this.chains.set(chain, rules);
    if (endpoints.length <= KEPT_ENDPOINTS_MAX) {
      this.keptChains.add(chain);
    }
    return chain;
  }

  /** Session affinity needs a set for each endpoint, so such a Service gets its own chains, as in kube-proxy. */
  #affinityChain(frontend: string, before: readonly string[], endpoints: readonly Endpoint[]): string {
    const { key, affinitySeconds, protocol } = this.#rule;
    const { ip, address } = this.#syntax;
    const names = endpoints.map((endpoint) => {
      const name = `affinity-${fnv1a64(`${key} ${endpointKey(endpoint)} ${affinitySeconds}`)}`;
      this.sets.set(
        name,
        `{ type ${address}; size ${AFFINITY_CLIENTS_MAX}; flags dynamic,timeout; timeout ${affinitySeconds}s; }`,
      );
      this.chains.set(`to-${name}`, [
        `update @${name} { ${ip} saddr }`,
        `meta l4proto ${protocol} dnat ${ip} to ${endpointKey(endpoint)}`,
      ]);
      return name;
    });
    const choices = names.map((name, index) => `${index} : goto to-${name}`).join(', ');
    const chain = `affine-${fnv1a64(`${key} ${frontend}`)}`;
    this.chains.set(chain, [
      ...before,
      ...names.map((name) => `${ip} saddr @${name} goto to-${name}`),
      ...(names.length === 0 ? [] : [`numgen random mod ${names.length} vmap { ${choices} }`]),
    ]);
    return chain;
  }

  #refuse(frontend: Frontend, target: Target): void {
    this.#element(`refused-${frontend.kind}s`, frontend.key, target.kind === 'drop' ? 'drop' : 'goto reject-traffic');
  }

  #element(set: string, key: string, data: string): void {
    this.elements.push({ set, key, data });
  }
}
