import { isNftTableIntact, loadNft, nftTables, type RunCommand } from '@wherry/daemon';
import type { NftSession } from '../dataplane/nftables/nft-session.ts';
import { difference, expectationOf, NO_TABLE, replaceTable, type TableContent } from './plan/table-content.ts';

type Tables = ReadonlyMap<string, TableContent>;

/** Keeps a group of nftables tables at their desired content, with as few commands as possible. */
export class KernelTables {
  readonly #names: readonly string[];
  readonly #run: RunCommand;
  readonly #session: NftSession;
  /** The programmed content. Undefined when it is unknown, and the next `apply` rewrites the tables. */
  #tables: Tables | undefined;

  /** @param names all tables that this or an earlier run may have created */
  constructor(names: readonly string[], run: RunCommand, session: NftSession) {
    this.#names = names;
    this.#run = run;
    this.#session = session;
  }

  /**
   * Programs these tables and removes the others, in one transaction.
   * @returns the number of commands
   * @throws when they may not have been programmed; the next call rewrites the tables
   */
  async apply(wanted: Tables): Promise<number> {
    const before = this.#tables;
    this.#tables = undefined;
    const present = before ?? (await nftTables(this.#run));
    const steps = this.#names
      .filter((name) => wanted.has(name) || present.has(name))
      .map((name) => stepTo(name, before?.get(name), wanted.get(name) ?? NO_TABLE));
    const commands = steps.flatMap((step) => step.commands);
    // Whole tables go through `nft -f`, so that a node without policies keeps no idle `nft -i` process.
    if (steps.some(({ isWhole }) => isWhole)) {
      await loadNft(this.#run, commands);
    } else {
      await this.#session.transaction(commands);
    }
    this.#tables = wanted;
    return commands.length;
  }

  /** Whether the tables are unchanged. If they are not, the next `apply` rewrites them. */
  async isIntact(): Promise<boolean> {
    const tables = this.#tables;
    if (tables === undefined) {
      return false;
    }
    this.#tables = undefined;
    for (const [name, content] of tables) {
      if (!(await isNftTableIntact(this.#run, name, expectationOf(content)))) {
        return false;
      }
    }
    this.#tables = tables;
    return true;
  }
}

interface Step {
  readonly commands: readonly string[];
  readonly isWhole: boolean;
}

function stepTo(name: string, before: TableContent | undefined, after: TableContent): Step {
  const isIdle = before !== undefined && hasNoHooks(before);
  if (isIdle && hasNoHooks(after) && before.chains.size === after.chains.size) {
    return { commands: [], isWhole: false };
  }
  // The kernel cannot delete the last rules and the maps that they use in one incremental transaction.
  const isWhole = before === undefined || isIdle || hasNoHooks(after);
  return { commands: isWhole ? replaceTable(name, after) : difference(name, before, after), isWhole };
}

/** Whether no chain of the table is attached to a hook. */
function hasNoHooks({ chains }: TableContent): boolean {
  return [...chains.values()].every(({ hook }) => hook === undefined);
}
