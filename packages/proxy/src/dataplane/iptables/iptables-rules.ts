import { IptablesChains, type IptablesVariant, removeIptablesChains } from '@wherry/daemon';
import { familyOf, IP_FAMILIES, type IpFamily } from '@wherry/formats';
import type { RuleChange } from '../../plan/difference.ts';
import { CHAIN_PREFIX, iptablesRules, type ServiceChains, serviceChains } from '../../plan/iptables-rules.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';
import { type TableOptions, tableOptions } from '../../plan/skeleton.ts';
import type { KernelDataplaneOptions, KernelRules } from '../kernel-dataplane.ts';

interface FamilyRules {
  readonly options: TableOptions;
  readonly services: Map<string, ServiceChains>;
  readonly kernel: IptablesChains;
}

/** Programs Services with iptables and ip6tables. A change rewrites only the chains that differ. */
export class IptablesRules implements KernelRules {
  readonly mode = 'iptables';
  readonly #options: KernelDataplaneOptions;
  readonly #variant: IptablesVariant;
  readonly #hasAffinity: boolean;
  readonly #families = new Map<IpFamily, FamilyRules>();

  /** @param hasAffinity false on a kernel without the match `recent`, such as WSL's */
  constructor(options: KernelDataplaneOptions, variant: IptablesVariant, hasAffinity = true) {
    this.#options = options;
    this.#variant = variant;
    this.#hasAffinity = hasAffinity;
  }

  async resync(rules: readonly ServiceRule[], families: readonly IpFamily[]): Promise<void> {
    this.#families.clear();
    for (const rule of rules) this.#put(rule);
    for (const family of families) await write(this.#rulesOf(family));
    for (const family of IP_FAMILIES) if (!families.includes(family)) await this.#chainsOf(family).remove();
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    const touched = changes.map((change) => {
      if (change.kind !== 'remove') return this.#put(change.rule);
      const rules = this.#rulesOf(familyOf(change.previous.clusterIp));
      rules.services.delete(change.previous.key);
      return rules;
    });
    for (const rules of new Set(touched)) await write(rules);
  }

  async isIntact(): Promise<boolean> {
    for (const { kernel } of this.#families.values()) if (!(await kernel.isIntact())) return false;
    return true;
  }

  /** There is nothing to close: each change runs its own iptables-restore. */
  close(): void {}

  cleanUp(): Promise<void> {
    return removeIptablesChains(this.#options.run, CHAIN_PREFIX);
  }

  #put(rule: ServiceRule): FamilyRules {
    const rules = this.#rulesOf(familyOf(rule.clusterIp));
    const served = this.#hasAffinity ? rule : { ...rule, affinitySeconds: 0 };
    rules.services.set(rule.key, serviceChains(served, rules.options));
    return rules;
  }

  #rulesOf(family: IpFamily): FamilyRules {
    const rules = this.#families.get(family) ?? {
      options: tableOptions(family, this.#options.ranges),
      services: new Map(),
      kernel: this.#chainsOf(family),
    };
    this.#families.set(family, rules);
    return rules;
  }

  #chainsOf(family: IpFamily): IptablesChains {
    return new IptablesChains(this.#options.run, this.#variant, family, CHAIN_PREFIX);
  }
}

function write({ kernel, services, options }: FamilyRules): Promise<void> {
  return kernel.write(iptablesRules([...services.values()], options));
}
