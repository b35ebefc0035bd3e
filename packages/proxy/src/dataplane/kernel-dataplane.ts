import type { Clock, Logger, RunCommand } from '@wherry/daemon';
import { familyOf, type IpFamily } from '@wherry/formats';
import { familiesOf } from '../plan/addresses.ts';
import { type RuleChange, ruleOf } from '../plan/difference.ts';
import type { ServiceRule } from '../plan/service-rules.ts';
import type { Ranges } from '../plan/skeleton.ts';
import type { Dataplane, Unserved } from './dataplane.ts';
import { FlowSweeper } from './flow-sweeper.ts';

export interface KernelDataplaneOptions {
  /** Read again at each resync. */
  readonly ranges: Ranges;
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Programs rules with nftables, iptables or IPVS. It receives only rules of address families that the node has. */
export interface KernelRules {
  readonly mode: 'nftables' | 'iptables' | 'ipvs';
  /**
   * Replaces all rules.
   * @param families those that a rule or a ServiceCIDR uses
   */
  resync(rules: readonly ServiceRule[], families: readonly IpFamily[]): Promise<void>;
  apply(changes: readonly RuleChange[]): Promise<void>;
  isIntact(): Promise<boolean>;
  deleteDrainedEndpoints?(): Promise<void>;
  close(): void;
  cleanUp(): Promise<void>;
}

/** The part that the kernel's modes share: filtering by the node's address families, and conntrack cleanup. */
export class KernelDataplane implements Dataplane {
  readonly mode: KernelRules['mode'];
  readonly #kernel: KernelRules;
  readonly #options: KernelDataplaneOptions;
  readonly #rules = new Map<string, ServiceRule>();
  /** The node's address families at the last resync. */
  #families = familiesOf([]);
  /** Families that Services use and the node lacks. */
  readonly #missingFamilies = new Set<IpFamily>();
  readonly #sweeper: FlowSweeper;

  constructor(kernel: KernelRules, options: KernelDataplaneOptions) {
    this.mode = kernel.mode;
    this.#kernel = kernel;
    this.#options = options;
    this.#sweeper = new FlowSweeper(options, this.#rules);
  }

  async resync(rules: readonly ServiceRule[]): Promise<void> {
    const { ranges, localAddresses } = this.#options;
    this.#families = familiesOf(localAddresses());
    this.#missingFamilies.clear();
    this.#rules.clear();
    this.#noteMissingFamilies(familiesOf([...rules.map(({ clusterIp }) => clusterIp), ...ranges.serviceCidrs]));
    const served = rules.filter(({ clusterIp }) => this.#serves(familyOf(clusterIp)));
    for (const rule of served) {
      this.#rules.set(rule.key, rule);
    }
    const used = familiesOf([...ranges.serviceCidrs, ...served.map(({ clusterIp }) => clusterIp)]);
    const families = [...used].filter((family) => this.#serves(family));
    await this.#kernel.resync(served, families);
    await this.#sweeper.after(served);
  }

  async apply(all: readonly RuleChange[]): Promise<void> {
    this.#noteMissingFamilies(familiesOf(all.map((change) => ruleOf(change).clusterIp)));
    const changes = all.filter((change) => this.#serves(familyOf(ruleOf(change).clusterIp)));
    for (const change of changes) {
      if (change.kind === 'remove') {
        this.#rules.delete(change.previous.key);
      } else {
        this.#rules.set(change.rule.key, change.rule);
      }
    }
    await this.#kernel.apply(changes);
    await this.#sweeper.after(changes.map(ruleOf), removedRules(changes));
  }

  async isIntact(): Promise<boolean> {
    return familiesOf(this.#options.localAddresses()).size === this.#families.size && this.#kernel.isIntact();
  }

  async deleteDrainedEndpoints(): Promise<void> {
    await this.#kernel.deleteDrainedEndpoints?.();
  }

  unserved(): readonly Unserved[] {
    const missing = [...this.#missingFamilies].map((family) => ({
      key: `services of ${family}`,
      why: 'this node has no such address',
    }));
    const flows = this.#sweeper.problem;
    return flows === undefined ? missing : [...missing, { key: 'stale flows', why: flows }];
  }

  async close(): Promise<void> {
    this.#kernel.close();
  }

  cleanUp(): Promise<void> {
    return this.#kernel.cleanUp();
  }

  #serves(family: IpFamily): boolean {
    return this.#families.has(family);
  }

  #noteMissingFamilies(wanted: Iterable<IpFamily>): void {
    for (const family of wanted) {
      if (!this.#serves(family)) {
        this.#missingFamilies.add(family);
      }
    }
  }
}

/** Includes replaced rules, because the new rule may lack one of their addresses or ports. */
function removedRules(changes: readonly RuleChange[]): readonly ServiceRule[] {
  const reject = { kind: 'reject' } as const;
  const empty = { internal: reject, external: reject, shortcut: reject, serving: [] };
  return changes.flatMap((change) => (change.kind === 'add' ? [] : [{ ...change.previous, ...empty }]));
}
