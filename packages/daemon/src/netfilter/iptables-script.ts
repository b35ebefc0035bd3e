// Computes the input of `iptables-restore --noflush` from the output of iptables-save and the desired rules.

/** The chains of one table that one component owns. */
export interface IptablesTable {
  /** Rules by chain, without `-A chain`. All names begin with the owner's prefix. */
  readonly chains: ReadonlyMap<string, readonly string[]>;
  /** Rules in built-in chains that jump to the owner's chains, as iptables-save prints them: `OUTPUT -j X`. */
  readonly jumps: readonly string[];
}

/** The keys are the names of the tables: `nat`, `filter`. */
export type IptablesRules = ReadonlyMap<string, IptablesTable>;

const EMPTY: IptablesTable = { chains: new Map(), jumps: [] };
const fromBuiltIn = /^(?:PREROUTING|INPUT|FORWARD|OUTPUT|POSTROUTING) /;

/** What the names of an owner's chains begin with: one text, or any of several. */
export type ChainPrefix = string | readonly string[];

/** The chains whose names begin with `prefix`, and the rules of other chains that lead to them. */
export function parseSaved(text: string, prefix: ChainPrefix): IptablesRules {
  const prefixes = [prefix].flat();
  const isOwnAt = (line: string, at: number): boolean => prefixes.some((own) => line.startsWith(own, at));
  const tables = new Map<string, IptablesTable>();
  let table = { chains: new Map<string, string[]>(), jumps: [] as string[] };
  for (const line of text.split('\n')) {
    if (line.startsWith('*')) {
      table = { chains: new Map(), jumps: [] };
      tables.set(line.slice(1), table);
    } else if (line.startsWith(':') && isOwnAt(line, 1)) {
      table.chains.set(line.slice(1, line.indexOf(' ')), []);
    } else if (line.startsWith('-A ') && isOwnAt(line, 3)) {
      const end = line.indexOf(' ', 3);
      table.chains.get(line.slice(3, end))?.push(line.slice(end + 1));
    } else if (line.startsWith('-A ') && prefixes.some((own) => line.includes(` -j ${own}`))) {
      table.jumps.push(line.slice(3));
    }
  }
  return tables;
}

/** Whether all desired rules are present. Rules are counted rather than compared, because iptables reformats them. */
export function isComplete(saved: IptablesRules, wanted: IptablesRules): boolean {
  return [...wanted].every(([name, { chains, jumps }]) => {
    const present = saved.get(name) ?? EMPTY;
    return (
      jumps.every((jump) => present.jumps.includes(jump)) &&
      [...chains].every(([chain, rules]) => present.chains.get(chain)?.length === rules.length)
    );
  });
}

/** Writes only the chains that differ; empty when none does. Declaring a chain creates or empties it. */
export function restoreScript(before: IptablesRules, after: IptablesRules): string {
  return [...new Set([...after.keys(), ...before.keys()])]
    .flatMap((name) => {
      const old = before.get(name) ?? EMPTY;
      const next = after.get(name) ?? EMPTY;
      const changed = [...next.chains].filter(([chain, rules]) => !sameRules(old.chains.get(chain), rules));
      const removed = [...old.chains.keys()].filter((chain) => !next.chains.has(chain));
      // Another program may jump to one of the chains from its own, as CNI plugins do to KUBE-MARK-MASQ.
      const isKept = (jump: string): boolean =>
        next.jumps.includes(jump) || (!fromBuiltIn.test(jump) && next.chains.has(jump.split(' ').at(-1) ?? ''));
      const lines = [
        ...[...changed.map(([chain]) => chain), ...removed].map((chain) => `:${chain} - [0:0]`),
        ...changed.flatMap(([chain, rules]) => rules.map((rule) => `-A ${chain} ${rule}`)),
        ...old.jumps.filter((jump) => !isKept(jump)).map((jump) => `-D ${jump}`),
        ...next.jumps.filter((jump) => !old.jumps.includes(jump)).map((jump) => `-I ${jump}`),
        ...removed.map((chain) => `-X ${chain}`),
      ];
      return lines.length === 0 ? [] : [`*${name}\n${lines.join('\n')}\nCOMMIT\n`];
    })
    .join('');
}

function sameRules(left: readonly string[] | undefined, right: readonly string[]): boolean {
  return left === right || left?.join('\n') === right.join('\n');
}
