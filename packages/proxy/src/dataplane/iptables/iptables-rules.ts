import { IptablesChains, type IptablesVariant, removeIptablesChains } from '@wherry/daemon';
import { familyOf, IP_FAMILIES, type IpFamily } from '@wherry/formats';
import type { RuleChange } from '../../plan/difference.ts';
import { type IptablesLayout, ownLayout } from '../../plan/iptables-rules.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';
import { type TableOptions, tableOptions } from '../../plan/skeleton.ts';
import type { KernelDataplaneOptions, KernelRules } from '../kernel-dataplane.ts';

export interface IptablesOptions extends KernelDataplaneOptions {
  /** @default ownLayout */
  readonly layout?: IptablesLayout;
}

const ROUTE_LOCALNET = 'echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet';

interface FamilyRules {
  readonly options: TableOptions;
  readonly services: Map<string, unknown>;
  readonly kernel: IptablesChains;
}

/** Programs Services with iptables and ip6tables. A change rewrites only the chains that differ. */
export class IptablesRules implements KernelRules {
  readonly mode = 'iptables';
  readonly #options: KernelDataplaneOptions;
  readonly #layout: IptablesLayout;
  readonly #variant: IptablesVariant;
  readonly #hasAffinity: boolean;
  readonly #families = new Map<IpFamily, FamilyRules>();

  /** @param hasAffinity false on a kernel without the match `recent`, such as WSL's */
  constructor(options: IptablesOptions, variant: IptablesVariant, hasAffinity = true) {
    this.#options = options;
    this.#layout = options.layout ?? ownLayout;
    this.#variant = variant;
    this.#hasAffinity = hasAffinity;
  }

  async resync(rules: readonly ServiceRule[], families: readonly IpFamily[]): Promise<void> {
    this.#families.clear();
    for (const rule of rules) {
      this.#put(rule);
    }
    for (const family of families) {
      await this.#write(this.#rulesOf(family));
    }
    for (const family of IP_FAMILIES) {
      if (!families.includes(family)) {
        await this.#chainsOf(family, []).remove();
      }
    }
    if (this.#layout.servesLocalhost && families.includes('IPv4')) {
      await this.#routeLocalnet();
    }
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    const touched = changes.map((change) => {
      if (change.kind !== 'remove') {
        return this.#put(change.rule);
      }
      const rules = this.#rulesOf(familyOf(change.previous.clusterIp));
      rules.services.delete(change.previous.key);
      return rules;
    });
    for (const rules of new Set(touched)) {
      await this.#write(rules);
    }
  }

  async isIntact(): Promise<boolean> {
    for (const { kernel } of this.#families.values()) {
      if (!(await kernel.isIntact())) {
        return false;
      }
    }
    return true;
  }

  /** There is nothing to close: each change runs its own iptables-restore. */
  close(): void {}

  cleanUp(): Promise<void> {
    return removeIptablesChains(this.#options.run, this.#layout.prefixes);
  }

  #put(rule: ServiceRule): FamilyRules {
    const rules = this.#rulesOf(familyOf(rule.clusterIp));
    const served = this.#hasAffinity ? rule : { ...rule, affinitySeconds: 0 };
    rules.services.set(rule.key, this.#layout.ofPort(served, rules.options));
    return rules;
  }

  #rulesOf(family: IpFamily): FamilyRules {
    const rules = this.#families.get(family) ?? {
      options: tableOptions(family, this.#options.ranges),
      services: new Map(),
      kernel: this.#chainsOf(family, this.#layout.sharedChains),
    };
    this.#families.set(family, rules);
    return rules;
  }

  #chainsOf(family: IpFamily, shared: readonly string[]): IptablesChains {
    return new IptablesChains(this.#options.run, this.#variant, family, [...this.#layout.prefixes, ...shared]);
  }

  #write({ kernel, services, options }: FamilyRules): Promise<void> {
    return kernel.write(this.#layout.tables([...services.values()], options));
  }

  /** Call it only after the rule that keeps other machines from loopback addresses has been written. */
  async #routeLocalnet(): Promise<void> {
    const { run, logger } = this.#options;
    const { code, stderr } = await run(['sh', '-c', ROUTE_LOCALNET]);
    if (code !== 0) {
      logger.warn({ reason: stderr.trim() }, 'cannot serve NodePorts on 127.0.0.1');
    }
  }
}
