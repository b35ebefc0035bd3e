import type { Clock, NftExpectation } from '@wherry/daemon';
import type { IpFamily } from '@wherry/formats';
import type { Contribution, Element } from './contribution.ts';
import { elementCommands } from './nft-syntax.ts';
import { skeleton, type TableOptions, tableName } from './skeleton.ts';

/** The integrity check of a larger table skips its elements, which nft is slow to list. */
const CHECKED_ELEMENTS_MAX = 1_000;

/** How long a pod's hairpin element outlives its last endpoint. Far longer than a packet takes through a node. */
const HAIRPIN_STAYS_MS = 10_000;

/** The owner of entries that are kept although no Service needs them. No Service has this key. */
const KEPT = '';

/**
 * The desired content of the proxy's nftables table. It changes one rule's contribution at a time and tracks what must
 * be sent to nft. Entries that several rules need (a shared chain, a hairpin element) are reference-counted.
 */
export class RuleTable {
  readonly options: TableOptions;
  readonly #elements = new Claims<Element>((element) => element.data);
  readonly #chains = new Claims<readonly string[]>((rules) => rules.join('\n'));
  readonly #sets = new Claims<string>((declaration) => declaration);
  readonly #owners = new Map<string, Contribution>();
  /** Hairpin element → when its pod stopped being an endpoint; oldest first. */
  readonly #leftHairpins = new Map<string, number>();
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  #isNew = true;

  constructor(options: TableOptions, clock: Pick<Clock, 'monotonicMs'>) {
    this.options = options;
    this.#clock = clock;
  }

  contribution(owner: string): Contribution | undefined {
    return this.#owners.get(owner);
  }

  /** Replaces the contribution of `owner`. Undefined removes it. */
  replace(owner: string, next: Contribution | undefined): void {
    const previous = this.#owners.get(owner);
    // Claim before releasing, so that an entry in both contributions is never deleted.
    const elements = new Map((next?.elements ?? []).map((element) => [elementId(element), element]));
    for (const [id, element] of elements) {
      this.#elements.claim(id, owner, element);
    }
    for (const [name, rules] of next?.chains ?? []) {
      this.#chains.claim(name, owner, rules);
      if (next?.keptChains.has(name) === true) {
        this.#chains.claim(name, KEPT, rules);
      }
    }
    for (const [name, declaration] of next?.sets ?? []) {
      this.#sets.claim(name, owner, declaration);
    }
    for (const element of previous?.elements ?? []) {
      const id = elementId(element);
      if (elements.has(id)) {
        continue;
      }
      if (element.set === 'hairpins') {
        this.#keepHairpin(id, element);
      }
      this.#elements.release(id, owner);
    }
    for (const name of previous?.chains.keys() ?? []) {
      if (next?.chains.has(name) !== true) {
        this.#chains.release(name, owner);
      }
    }
    for (const name of previous?.sets.keys() ?? []) {
      if (next?.sets.has(name) !== true) {
        this.#sets.release(name, owner);
      }
    }
    if (next === undefined) {
      this.#owners.delete(owner);
    } else {
      this.#owners.set(owner, next);
    }
  }

  /**
   * A packet that was translated just before a commit is masqueraded just after it. If the hairpin element went with
   * the endpoint, the pod would drop that packet as coming from itself. Keeping the element is harmless, since it
   * matches only a pod's packets to itself.
   */
  #keepHairpin(id: string, element: Element): void {
    this.#elements.claim(id, KEPT, element);
    this.#leftHairpins.delete(id);
    this.#leftHairpins.set(id, this.#clock.monotonicMs());
  }

  #releaseOldHairpins(): void {
    for (const [id, leftMs] of this.#leftHairpins) {
      if (this.#clock.monotonicMs() - leftMs < HAIRPIN_STAYS_MS) {
        return;
      }
      this.#elements.release(id, KEPT);
      this.#leftHairpins.delete(id);
    }
  }

  /**
   * The nft commands of one transaction with all changes since the last call. The first call replaces the whole table.
   * Chains and sets are added before the rules that refer to them and deleted after those.
   */
  take(): readonly string[] {
    this.#releaseOldHairpins();
    if (this.#isNew) {
      return this.#takeEverything();
    }
    const t = tableName(this.options.family);
    const chains = this.#chains.take();
    const sets = this.#sets.take();
    const elements = this.#elements.take();
    const newChains = chains.filter((change) => change.before === undefined);
    const setChains = chains.filter((change) => change.after !== undefined);
    const goneChains = chains.filter((change) => change.after === undefined);
    return [
      ...sets.flatMap(({ id, after }) => (after === undefined ? [] : [`add set ${t} ${id} ${after}`])),
      ...newChains.map(({ id }) => `add chain ${t} ${id}`),
      ...setChains.flatMap(({ id, before, after }) => [
        ...(before === undefined ? [] : [`flush chain ${t} ${id}`]),
        ...(after ?? []).map((rule) => `add rule ${t} ${id} ${rule}`),
      ]),
      ...elements.flatMap(({ before }) =>
        before === undefined ? [] : [`delete element ${t} ${before.set} { ${before.key} }`],
      ),
      ...elements.flatMap(({ after }) => (after === undefined ? [] : addElements(t, [after]))),
      ...goneChains.map(({ id }) => `flush chain ${t} ${id}`),
      ...goneChains.map(({ id }) => `delete chain ${t} ${id}`),
      ...sets.flatMap(({ id, after }) => (after === undefined ? [`delete set ${t} ${id}`] : [])),
    ];
  }

  #takeEverything(): readonly string[] {
    this.#isNew = false;
    this.#chains.take();
    this.#sets.take();
    this.#elements.take();
    const t = tableName(this.options.family);
    const elements = Array.from(this.#elements.entries(), ([, element]) => element);
    return [
      ...removeTable(this.options.family),
      `add table ${t}`,
      ...skeleton(this.options),
      ...[...this.#sets.entries()].map(([id, declaration]) => `add set ${t} ${id} ${declaration}`),
      ...[...this.#chains.entries()].map(([id]) => `add chain ${t} ${id}`),
      ...[...this.#chains.entries()].flatMap(([id, rules]) => rules.map((rule) => `add rule ${t} ${id} ${rule}`)),
      ...addElements(t, elements),
    ];
  }

  /** What the kernel must hold after the last `take`, for the integrity check. */
  expectation(): NftExpectation {
    const fixed = skeleton(this.options).filter((command) => command.startsWith('add rule '));
    const elements = this.#elements.size > CHECKED_ELEMENTS_MAX ? [] : [...this.#elements.entries()];
    return {
      rules: [...this.#chains.entries()].reduce((sum, [, rules]) => sum + rules.length, fixed.length),
      filledSets: [...new Set(elements.map(([, { set }]) => set))],
    };
  }

  /** The number of elements and chains that Services have in the table. */
  get size(): { readonly elements: number; readonly chains: number } {
    return { elements: this.#elements.size, chains: this.#chains.size };
  }
}

/** Adds the table first, so that the deletion also succeeds when it does not exist. */
export function removeTable(family: IpFamily): readonly string[] {
  return [`add table ${tableName(family)}`, `delete table ${tableName(family)}`];
}

function elementId(element: Element): string {
  return `${element.set} ${element.key}`;
}

function addElements(table: string, elements: readonly Element[]): readonly string[] {
  return [...Map.groupBy(elements, ({ set }) => set)].flatMap(([set, members]) =>
    elementCommands(`add element ${table} ${set}`, members.map(elementText)),
  );
}

function elementText(element: Element): string {
  return element.data === '' ? element.key : `${element.key} : ${element.data}`;
}

interface ClaimChange<T> {
  readonly id: string;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** Values by id, each claimed by one or more owners. While owners disagree, the one whose name sorts first wins. */
class Claims<T> {
  readonly #identity: (value: T) => string;
  readonly #claims = new Map<string, Map<string, T>>();
  /** The value at the last `take` of each id that was touched since. */
  readonly #touched = new Map<string, T | undefined>();

  constructor(identity: (value: T) => string) {
    this.#identity = identity;
  }

  claim(id: string, owner: string, value: T): void {
    const owners = this.#claims.get(id);
    if (owners?.has(owner) === true && this.#identity(owners.get(owner) as T) === this.#identity(value)) {
      return;
    }
    this.#touch(id);
    if (owners === undefined) {
      this.#claims.set(id, new Map([[owner, value]]));
    } else {
      owners.set(owner, value);
    }
  }

  release(id: string, owner: string): void {
    this.#touch(id);
    const owners = this.#claims.get(id);
    owners?.delete(owner);
    if (owners?.size === 0) {
      this.#claims.delete(id);
    }
  }

  take(): readonly ClaimChange<T>[] {
    const changes: ClaimChange<T>[] = [];
    for (const [id, before] of this.#touched) {
      const after = this.#value(id);
      if (before !== undefined && after !== undefined && this.#identity(before) === this.#identity(after)) {
        continue;
      }
      if (before !== undefined || after !== undefined) {
        changes.push({ id, before, after });
      }
    }
    this.#touched.clear();
    return changes;
  }

  *entries(): Generator<readonly [string, T]> {
    for (const id of this.#claims.keys()) {
      const value = this.#value(id);
      if (value !== undefined) {
        yield [id, value];
      }
    }
  }

  get size(): number {
    return this.#claims.size;
  }

  #touch(id: string): void {
    if (!this.#touched.has(id)) {
      this.#touched.set(id, this.#value(id));
    }
  }

  #value(id: string): T | undefined {
    const owners = this.#claims.get(id);
    if (owners === undefined) {
      return undefined;
    }
    let first: string | undefined;
    for (const owner of owners.keys()) {
      if (first === undefined || owner < first) {
        first = owner;
      }
    }
    return first === undefined ? undefined : owners.get(first);
  }
}
