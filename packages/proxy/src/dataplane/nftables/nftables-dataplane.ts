import type { Clock, Logger } from '@wherry/daemon';
import { FAMILIES, type Family, familiesOf, familyOf } from '../../plan/addresses.ts';
import { contributionOf } from '../../plan/contribution.ts';
import type { RuleChange } from '../../plan/difference.ts';
import { RuleTable, removeTable } from '../../plan/rule-table.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';
import { type Ranges, tableName, tableOptions } from '../../plan/skeleton.ts';
import type { Dataplane, Unserved } from '../dataplane.ts';
import type { RunCommand } from '../run-command.ts';
import { FlowSweeper } from './flow-sweeper.ts';
import { NftError, NftSession } from './nft-session.ts';
import { presentTables } from './present-tables.ts';

export interface NftablesDataplaneOptions {
  /** Read whenever a table is made anew. */
  readonly ranges: Ranges;
  /** Put before each command to enter the node's network namespace; empty when the process is in it. */
  readonly prefix: readonly string[];
  readonly run: RunCommand;
  readonly localAddresses: () => ReadonlySet<string>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Services as rules of the node's kernel, in a table of our own for each address family in use; each change is one
 * transaction.
 */
export class NftablesDataplane implements Dataplane {
  readonly mode = 'nftables';
  readonly #options: NftablesDataplaneOptions;
  readonly #session: NftSession;
  readonly #rules = new Map<string, ServiceRule>();
  #tables: ReadonlyMap<Family, RuleTable> = new Map();
  /** Of this node, when its tables were made. */
  #families = familiesOf([]);
  /** Those that rules have and the node has not. */
  readonly #foreign = new Set<Family>();
  readonly #sweeper: FlowSweeper;

  constructor(options: NftablesDataplaneOptions) {
    this.#options = options;
    this.#session = new NftSession(options);
    this.#sweeper = new FlowSweeper(options, this.#rules);
  }

  async resync(rules: readonly ServiceRule[]): Promise<void> {
    const { ranges, run, localAddresses } = this.#options;
    this.#families = familiesOf(localAddresses());
    const before = this.#tables;
    this.#tables = new Map();
    this.#foreign.clear();
    this.#rules.clear();
    for (const cidr of ranges.serviceCidrs) this.#tableOf(familyOf(cidr));
    for (const rule of rules) this.#put(rule, before);
    const present = await presentTables(run);
    const unused = FAMILIES.filter((family) => !this.#tables.has(family) && present.has(tableName(family)));
    const commands = [...unused.flatMap(removeTable), ...this.#takeChanges()];
    const { code, stderr } = await run(['nft', '-f', '-'], `${commands.join('\n')}\n`);
    if (code !== 0) throw new NftError(stderr, commands);
    await this.#sweeper.after(rules);
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    for (const change of changes) {
      if (change.kind !== 'remove') this.#put(change.rule, this.#tables);
      else {
        this.#rules.delete(change.previous.key);
        this.#tables.get(familyOf(change.previous.clusterIp))?.replace(change.previous.key, undefined);
      }
    }
    await this.#session.transaction(this.#takeChanges());
    const changed = changes.map((change) => (change.kind === 'remove' ? change.previous : change.rule));
    await this.#sweeper.after(changed, removedRules(changes));
  }

  async isIntact(): Promise<boolean> {
    if (familiesOf(this.#options.localAddresses()).size !== this.#families.size) return false;
    const present = await presentTables(this.#options.run);
    return [...this.#tables.keys()].every((family) => present.has(tableName(family)));
  }

  unserved(): readonly Unserved[] {
    const foreign = [...this.#foreign].map((family) => ({
      key: `services of ${family}`,
      why: 'this node has no such address',
    }));
    const flows = this.#sweeper.problem;
    return flows === undefined ? foreign : [...foreign, { key: 'stale flows', why: flows }];
  }

  async close(): Promise<void> {
    this.#sweeper.close();
    this.#session.close();
  }

  async cleanUp(): Promise<void> {
    const present = await presentTables(this.#options.run);
    const commands = FAMILIES.filter((family) => present.has(tableName(family))).flatMap(removeTable);
    const { code, stderr } = await this.#options.run(['nft', '-f', '-'], `${commands.join('\n')}\n`);
    if (code !== 0) throw new NftError(stderr, commands);
  }

  /** @param before the tables in which the rule's endpoints have their slots */
  #put(rule: ServiceRule, before: ReadonlyMap<Family, RuleTable>): void {
    const family = familyOf(rule.clusterIp);
    this.#rules.set(rule.key, rule);
    const slots = before.get(family)?.contribution(rule.key)?.slots;
    const table = this.#tableOf(family);
    table?.replace(rule.key, contributionOf(rule, table.options, slots));
  }

  /** Made when the first rule or range needs it; undefined where the node does not speak that family. */
  #tableOf(family: Family): RuleTable | undefined {
    const known = this.#tables.get(family);
    if (known !== undefined) return known;
    if (!this.#families.has(family)) {
      this.#foreign.add(family);
      return undefined;
    }
    const table = new RuleTable(tableOptions(family, this.#options.ranges), this.#options.clock);
    this.#tables = new Map([...this.#tables, [family, table]]);
    return table;
  }

  #takeChanges(): readonly string[] {
    return [...this.#tables.values()].flatMap((table) => table.take());
  }
}

function removedRules(changes: readonly RuleChange[]): readonly ServiceRule[] {
  const nothing = { kind: 'reject' } as const;
  return changes.flatMap((change) =>
    change.kind === 'remove' ? [{ ...change.previous, internal: nothing, external: nothing, shortcut: nothing }] : [],
  );
}
