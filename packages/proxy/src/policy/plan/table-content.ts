import type { NftExpectation } from '@wherry/daemon';
import { elementCommands } from '../../plan/nft-syntax.ts';

/** The content of an nftables table. */
export interface TableContent {
  readonly sets: ReadonlyMap<string, SetContent>;
  /** A chain with a `hook` is a base chain; the others are targets of jumps. */
  readonly chains: ReadonlyMap<string, ChainContent>;
}

export interface SetContent {
  readonly kind: 'set' | 'map';
  /** The set's declaration without elements, for example `{ type ipv4_addr; }`. */
  readonly declaration: string;
  /** Key → data; empty data in sets. */
  readonly elements: ReadonlyMap<string, string>;
}

export interface ChainContent {
  readonly hook?: string;
  readonly rules: readonly string[];
}

/** A table without chains stands for one that does not exist. */
export const NO_TABLE: TableContent = { sets: new Map(), chains: new Map() };

/** What the kernel must hold of this content, for the integrity check. */
export function expectationOf({ chains, sets }: TableContent): NftExpectation {
  return {
    rules: [...chains.values()].reduce((sum, { rules }) => sum + rules.length, 0),
    filledSets: [...sets].filter(([, { elements }]) => elements.size > 0).map(([name]) => name),
  };
}

/** Commands that replace the whole table in one transaction, or delete it if `content` is empty. */
export function replaceTable(table: string, content: TableContent): readonly string[] {
  const removal = [`add table ${table}`, `delete table ${table}`];
  if (content.chains.size === 0) {
    return removal;
  }
  return [...removal, `add table ${table}`, ...difference(table, NO_TABLE, content)];
}

/**
 * Commands that change only the elements and chains that differ. Chains and sets are added before the rules that refer
 * to them and deleted after those.
 */
export function difference(table: string, before: TableContent, after: TableContent): readonly string[] {
  const chains = [...after.chains].filter(([name, { rules }]) => {
    const old = before.chains.get(name);
    return old === undefined || old.rules.join('\n') !== rules.join('\n');
  });
  const goneChains = [...before.chains.keys()].filter((name) => !after.chains.has(name));
  const goneSets = [...before.sets].filter(([name]) => !after.sets.has(name));
  return [
    ...[...after.sets].flatMap(([name, { kind, declaration }]) =>
      before.sets.has(name) ? [] : [`add ${kind} ${table} ${name} ${declaration}`],
    ),
    ...chains.flatMap(([name, { hook }]) =>
      before.chains.has(name)
        ? [`flush chain ${table} ${name}`]
        : [`add chain ${table} ${name}${hook === undefined ? '' : ` { ${hook}; }`}`],
    ),
    ...chains.flatMap(([name, { rules }]) => rules.map((rule) => `add rule ${table} ${name} ${rule}`)),
    ...[...after.sets].flatMap(([name, set]) => elementChanges(`${table} ${name}`, before.sets.get(name), set)),
    ...goneChains.map((name) => `flush chain ${table} ${name}`),
    ...goneChains.map((name) => `delete chain ${table} ${name}`),
    ...goneSets.map(([name, { kind }]) => `delete ${kind} ${table} ${name}`),
  ];
}

function elementChanges(set: string, before: SetContent | undefined, after: SetContent): readonly string[] {
  const old = before?.elements ?? new Map<string, string>();
  const gone = [...old].filter(([key, data]) => after.elements.get(key) !== data).map(([key]) => key);
  const added = [...after.elements].filter(([key, data]) => old.get(key) !== data);
  const texts = added.map(([key, data]) => (data === '' ? key : `${key} : ${data}`));
  return [...elementCommands(`delete element ${set}`, gone), ...elementCommands(`add element ${set}`, texts)];
}
