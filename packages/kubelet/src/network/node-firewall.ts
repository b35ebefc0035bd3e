// Programs masquerading and host ports with the packet filter that works on this machine: nftables, or else iptables.

import {
  findIptables,
  IptablesChains,
  type IptablesVariant,
  isNftTableIntact,
  type Logger,
  loadNft,
  nftRefusal,
  type RunCommand,
  removeIptablesChains,
  removeNftTables,
} from '@wherry/daemon';
import { familyOf, NODE_CHAIN_PREFIX, NODE_TABLE } from '@wherry/formats';
import { ipv4, ipv6, type KernelFamily, kernelFamilyOf } from './plan/ip-family.ts';
import { nodeChains, sampleNodeChains } from './plan/node-chains.ts';
import {
  changedUdpPorts,
  type HostPort,
  isOnAllAddresses,
  type NodeRules,
  nodeExpectation,
  nodeRuleset,
  sampleNodeRuleset,
} from './plan/node-ruleset.ts';

type Backend =
  | { readonly kind: 'nftables'; readonly noHostPorts?: string }
  | { readonly kind: 'iptables'; readonly variant: IptablesVariant; readonly noHostPorts?: undefined }
  | { readonly kind: 'none'; readonly noHostPorts: string };

const tableOf = ({ nft }: KernelFamily): string => `${nft} ${NODE_TABLE}`;

export class NodeFirewall {
  readonly #run: RunCommand;
  readonly #logger: Logger;
  /** Reset after a failure, so that it is detected again. */
  #backend: Backend | undefined;
  #hasChosen = false;
  /** The rules that the kernel has; undefined when unknown. */
  #applied: readonly NodeRules[] | undefined;
  readonly #chains = new Map<KernelFamily, IptablesChains>();

  constructor(run: RunCommand, logger: Logger) {
    this.#run = run;
    this.#logger = logger;
  }

  /** Why pods cannot have host ports on this node, if so. */
  get noHostPorts(): string | undefined {
    return this.#backend?.noHostPorts;
  }

  /** @throws when nft or iptables is installed but neither works */
  async prepare(): Promise<void> {
    await this.#chosen();
  }

  /** Does nothing if the kernel is known to have these rules. */
  async set(wanted: readonly NodeRules[]): Promise<void> {
    const backend = await this.#chosen();
    const rules =
      backend.noHostPorts === undefined ? wanted : wanted.map((familyRules) => ({ ...familyRules, hostPorts: [] }));
    if (rules.map(nodeRuleset).join() === this.#applied?.map(nodeRuleset).join()) {
      return;
    }
    const before = this.#applied;
    this.#applied = undefined;
    try {
      if (backend.kind === 'nftables') {
        await loadNft(this.#run, rules.map(nodeRuleset));
      }
      if (backend.kind === 'iptables') {
        for (const familyRules of rules) {
          await this.#chainsOf(backend.variant, familyRules).write(nodeChains(familyRules));
        }
      }
    } catch (error) {
      this.#backend = undefined;
      throw error;
    }
    this.#applied = rules;
    if (before === undefined) {
      await this.#removeOthers(backend);
    }
    for (const port of changedUdpPorts(before ?? [], rules)) {
      await this.#deleteFlows(port);
    }
  }

  /**
   * Deletes a host port's conntrack entries. A UDP flow keeps the NAT decision of its first packet while the client
   * sends, so it would still go to a deleted pod, or to none.
   */
  async #deleteFlows(port: HostPort): Promise<void> {
    const selector = ['-f', familyOf(port.podIp).toLowerCase(), '-p', 'udp', '--orig-port-dst', `${port.hostPort}`];
    const address = isOnAllAddresses(port) ? [] : ['--orig-dst', port.hostIp];
    try {
      const { code, stderr } = await this.#run(['conntrack', '-D', ...selector, ...address]);
      if (code !== 0 && !stderr.includes(' 0 flow entries')) {
        throw new Error(`conntrack -D: ${stderr.trim()}`);
      }
    } catch (error) {
      // This is only a warning: the rules are in place, and work for every new flow.
      this.#logger.warn({ err: error, hostPort: port.hostPort }, 'cannot delete the UDP flows of a host port');
    }
  }

  /** Verifies the kernel's rules. If they were flushed, the next `set` writes them again. */
  async check(): Promise<void> {
    const backend = this.#backend;
    const rules = this.#applied;
    if (backend === undefined || rules === undefined) {
      return;
    }
    this.#applied = undefined;
    for (const familyRules of rules) {
      if (await this.#isIntact(backend, familyRules)) {
        continue;
      }
      this.#logger.warn({ backend: backend.kind }, 'the rules of the node were flushed, restoring them');
      this.#chains.clear();
      return;
    }
    this.#applied = rules;
  }

  async #isIntact(backend: Backend, rules: NodeRules): Promise<boolean> {
    if (backend.kind === 'none') {
      return true;
    }
    if (backend.kind === 'iptables') {
      return this.#chainsOf(backend.variant, rules).isIntact();
    }
    return isNftTableIntact(this.#run, tableOf(kernelFamilyOf(rules.podCidr)), nodeExpectation(rules));
  }

  #chainsOf(variant: IptablesVariant, { podCidr }: NodeRules): IptablesChains {
    const family = kernelFamilyOf(podCidr);
    const chains = this.#chains.get(family) ?? new IptablesChains(this.#run, variant, family.name, NODE_CHAIN_PREFIX);
    this.#chains.set(family, chains);
    return chains;
  }

  async #chosen(): Promise<Backend> {
    if (this.#backend !== undefined) {
      return this.#backend;
    }
    this.#chains.clear();
    this.#backend = await this.#probe();
    this.#hasChosen = true;
    return this.#backend;
  }

  async #probe(): Promise<Backend> {
    const run = this.#run;
    const logger = this.#logger;
    const nft = await nftRefusal(run, [sampleNodeRuleset({ hasHostPort: true })]);
    if (nft === undefined) {
      logger.info({}, 'using nftables for masquerading and host ports');
      return { kind: 'nftables' };
    }
    const iptables = await findIptables(run, ['IPv4'], NODE_CHAIN_PREFIX, sampleNodeChains);
    if (typeof iptables === 'string') {
      logger.info({ program: iptables, passedOver: [nft.reason] }, 'using iptables for masquerading and host ports');
      return { kind: 'iptables', variant: iptables };
    }
    const reason = `${nft.reason}; ${iptables.reason}`;
    // Programs that were installed before and are missing now are a transient failure, for example during an upgrade.
    if (!nft.isInstalled && !iptables.isInstalled && !this.#hasChosen) {
      logger.warn(
        { reason },
        'no masquerading and no host ports: install nftables or iptables and restart the kubelet',
      );
      return { kind: 'none', noHostPorts: reason };
    }
    // Only host ports need the kernel's `fib`.
    if ((await nftRefusal(run, [sampleNodeRuleset({ hasHostPort: false })])) !== undefined) {
      throw new Error(reason);
    }
    logger.warn({ reason }, 'using nftables for masquerading, without host ports');
    return { kind: 'nftables', noHostPorts: reason };
  }

  /** Removes the rules that an earlier run wrote with another back end. Called once the new rules are in place. */
  async #removeOthers(backend: Backend): Promise<void> {
    const removals: Promise<unknown>[] = [];
    if (backend.kind !== 'nftables') {
      removals.push(removeNftTables(this.#run, [ipv4, ipv6].map(tableOf)));
    }
    const variantInUse = backend.kind === 'iptables' ? backend.variant : undefined;
    removals.push(removeIptablesChains(this.#run, NODE_CHAIN_PREFIX, variantInUse));
    const outcomes = await Promise.allSettled(removals);
    for (const outcome of outcomes) {
      if (outcome.status === 'rejected') {
        this.#logger.warn({ err: outcome.reason }, 'cannot remove earlier rules');
      }
    }
  }
}
