import { isNftTableIntact, loadNft, nftTables, type RunCommand } from '@wherry/daemon';
import type { NftSession } from '../dataplane/nftables/nft-session.ts';
import { difference, everything, expectationOf, NO_TABLE, type TableContent } from './plan/table-content.ts';

type Tables = ReadonlyMap<string, TableContent>;

/** Some nftables tables of the node, brought to their content together, by as few commands as that takes. */
export class KernelTables {
  readonly #names: readonly string[];
  readonly #run: RunCommand;
  readonly #session: NftSession;
  /** Undefined: nobody knows, so the next content is written whole. */
  #tables: Tables | undefined;

  /** @param names of all tables that may be ours, now or from an earlier run */
  constructor(names: readonly string[], run: RunCommand, session: NftSession) {
    this.#names = names;
    this.#run = run;
    this.#session = session;
  }

  /**
   * Makes these the only ones of our tables, in one transaction.
   * @returns how many commands it took @throws when the content may not be in force; the next call writes it whole
   */
  async apply(wanted: Tables): Promise<number> {
    const before = this.#tables;
    this.#tables = undefined;
    const present = before ?? (await nftTables(this.#run));
    const steps = this.#names
      .filter((name) => wanted.has(name) || present.has(name))
      .map((name) => stepTo(name, before?.get(name), wanted.get(name) ?? NO_TABLE));
    const commands = steps.flatMap((step) => step.commands);
    // Whole tables in a process of their own, so that a node without policies has none that waits.
    if (steps.some(({ isWhole }) => isWhole)) await loadNft(this.#run, commands);
    else await this.#session.transaction(commands);
    this.#tables = wanted;
    return commands.length;
  }

  /** Whether others have left the tables alone; if not, the next content is written whole. */
  async isIntact(): Promise<boolean> {
    const tables = this.#tables;
    if (tables === undefined) return false;
    this.#tables = undefined;
    for (const [name, content] of tables) {
      if (!(await isNftTableIntact(this.#run, name, expectationOf(content)))) return false;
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
  const isIdle = before !== undefined && stopsNothing(before);
  if (isIdle && stopsNothing(after) && before.chains.size === after.chains.size)
    return { commands: [], isWhole: false };
  // The kernel does not take the last rules and the maps they read away in one go.
  const isWhole = before === undefined || isIdle || stopsNothing(after);
  return { commands: isWhole ? everything(name, after) : difference(name, before, after), isWhole };
}

/** No packet enters it. */
function stopsNothing({ chains }: TableContent): boolean {
  return [...chains.values()].every(({ hook }) => hook === undefined);
}
