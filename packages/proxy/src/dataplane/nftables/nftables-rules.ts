import {
  isNftTableIntact,
  loadNft,
  nftRefusal,
  nftTables,
  type Refusal,
  type RunCommand,
  removeNftTables,
} from '@wherry/daemon';
import { familyOf, IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { contributionOf } from '../../plan/contribution.ts';
import type { RuleChange } from '../../plan/difference.ts';
import { RuleTable, removeTable } from '../../plan/rule-table.ts';
import { sampleTable } from '../../plan/sample-table.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';
import { type SlotSource, type TableOptions, tableName, tableOptions } from '../../plan/skeleton.ts';
import type { KernelDataplaneOptions, KernelRules } from '../kernel-dataplane.ts';
import { NftSession } from './nft-session.ts';

/** Finds the first form of the rules that this machine's nft and kernel accept. */
export async function probeNftables(run: RunCommand, families: readonly IpFamily[]): Promise<SlotSource | Refusal> {
  const samples = (source: SlotSource) => families.flatMap((family) => sampleTable(family, source));
  if ((await nftRefusal(run, samples('numgen'))) === undefined) {
    return 'numgen';
  }
  return (await nftRefusal(run, samples('priority'))) ?? 'priority';
}

export function removeNftablesRules(run: RunCommand): Promise<void> {
  return removeNftTables(run, IP_FAMILIES.map(tableName));
}

/** Programs Services into one nftables table for each address family in use. Each change is one transaction. */
export class NftablesRules implements KernelRules {
  readonly mode = 'nftables';
  readonly #options: KernelDataplaneOptions;
  readonly #slotSource: SlotSource;
  readonly #session: NftSession;
  #tables = new Map<IpFamily, RuleTable>();
  /** The IPVS options that the last resync was given. */
  #ipvs: TableOptions['ipvs'];

  constructor(options: KernelDataplaneOptions, slotSource: SlotSource) {
    this.#options = options;
    this.#slotSource = slotSource;
    this.#session = new NftSession({ ...options, prefix: [] });
  }

  /** @param ipvs given in IPVS mode, where the tables leave the choice of endpoints to IPVS */
  async resync(
    rules: readonly ServiceRule[],
    families: readonly IpFamily[],
    ipvs?: TableOptions['ipvs'],
  ): Promise<void> {
    const { run } = this.#options;
    this.#ipvs = ipvs;
    const before = this.#tables;
    this.#tables = new Map();
    for (const family of families) {
      this.#tableOf(family);
    }
    for (const rule of rules) {
      this.#put(rule, before);
    }
    const present = await nftTables(run);
    const unused = IP_FAMILIES.filter((family) => !this.#tables.has(family) && present.has(tableName(family)));
    await loadNft(run, [...unused.flatMap(removeTable), ...this.#takeChanges()]);
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    for (const change of changes) {
      if (change.kind !== 'remove') {
        this.#put(change.rule, this.#tables);
      } else {
        this.#tables.get(familyOf(change.previous.clusterIp))?.replace(change.previous.key, undefined);
      }
    }
    await this.#session.transaction(this.#takeChanges());
  }

  async isIntact(): Promise<boolean> {
    for (const [family, table] of this.#tables) {
      if (!(await isNftTableIntact(this.#options.run, tableName(family), table.expectation()))) {
        return false;
      }
    }
    return true;
  }

  close(): void {
    this.#session.close();
  }

  cleanUp(): Promise<void> {
    return removeNftablesRules(this.#options.run);
  }

  /** @param before the tables that hold the current slots of the rule's endpoints */
  #put(rule: ServiceRule, before: ReadonlyMap<IpFamily, RuleTable>): void {
    const family = familyOf(rule.clusterIp);
    const slots = before.get(family)?.contribution(rule.key)?.slots;
    const table = this.#tableOf(family);
    table.replace(rule.key, contributionOf(rule, table.options, slots));
  }

  /** Creates the table when the first rule or ServiceCIDR needs it. */
  #tableOf(family: IpFamily): RuleTable {
    const { ranges, clock } = this.#options;
    const table =
      this.#tables.get(family) ??
      new RuleTable({ ...tableOptions(family, ranges), slotSource: this.#slotSource, ipvs: this.#ipvs }, clock);
    this.#tables.set(family, table);
    return table;
  }

  #takeChanges(): readonly string[] {
    return [...this.#tables.values()].flatMap((table) => table.take());
  }
}
