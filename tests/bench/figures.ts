import { peerVersions } from './peers.ts';

/** Repeats of one measurement on one side. */
export type Series = readonly number[];

export interface Row {
  readonly number?: string;
  readonly what: string;
  readonly unit: string;
  readonly ours: Series;
  readonly peer?: { readonly name: string; readonly series: Series };
  /** The scoreboard's goal: `≥ 2 ×` the peer, `≤ 1,500` in the row's unit, or prose. */
  readonly goal: string;
}

export function median(values: Series): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

const show = (values: Series, unit: string): string => {
  const text = (value: number): string => (Math.abs(value) < 10 && unit !== '' ? value.toFixed(2) : value.toFixed(0));
  const middle = `${text(median(values))}${unit.startsWith('/') ? '' : ' '}${unit}`;
  return values.length === 1 ? middle : `${middle} (${text(Math.min(...values))}–${text(Math.max(...values))})`;
};

/** @returns undefined for a goal in prose, and for one that needs a peer where there is none */
function isMet({ goal, ours, peer }: Row): boolean | undefined {
  const [, relation, number = '', times] = /^([≤≥]) ([\d.,]+)( ×)?$/.exec(goal) ?? [];
  if (relation === undefined || (times !== undefined && peer === undefined)) {
    return undefined;
  }
  const limit = Number(number.replaceAll(',', '')) * (times === undefined ? 1 : median(peer?.series ?? []));
  return relation === '≤' ? median(ours) <= limit : median(ours) >= limit;
}

/** Prints a Markdown table: median, minimum and maximum for Wherry and the peer, and their ratio. */
export function printRows(rows: readonly Row[]): void {
  const cells = rows.map((row) => {
    const { number = '', what, unit, ours, peer, goal } = row;
    const met = isMet(row);
    return [
      number,
      what,
      show(ours, unit),
      peer === undefined ? '' : `${peer.name} ${show(peer.series, unit)}`,
      peer === undefined || median(peer.series) === 0 ? '' : (median(ours) / median(peer.series)).toFixed(2),
      goal,
      met === undefined ? '' : met ? 'yes' : 'no',
    ];
  });
  const head = ['row', 'what', 'wherry', 'peer', 'ratio', 'goal', 'met'];
  const table = [head, ...cells].map((line) => line.slice(rows.some(({ number }) => number) ? 0 : 1));
  const widths = table[0]?.map((_, column) => Math.max(...table.map((line) => line[column]?.length ?? 0))) ?? [];
  table.splice(
    1,
    0,
    widths.map((width) => '-'.repeat(width)),
  );
  for (const line of table) {
    process.stdout.write(`| ${line.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |\n`);
  }
  const peers = peerVersions.size === 0 ? '' : `; peers: ${[...peerVersions].join(', ')}`;
  process.stdout.write(`\nNode.js ${process.versions.node}${peers}\n`);
}

/** Alternates the two sides, so that background load affects both alike. */
export async function interleave(
  repeats: number,
  what: string,
  ours: () => Promise<number>,
  theirs?: () => Promise<number>,
): Promise<{ readonly ours: Series; readonly theirs: Series }> {
  const sides = theirs === undefined ? { ours } : { ours, theirs };
  const { ours: mine, theirs: peer = [] } = await interleaveAll(repeats, what, sides);
  return { ours: mine, theirs: peer };
}

/** Like `interleave`, for any number of sides. */
export async function interleaveAll<K extends string>(
  repeats: number,
  what: string,
  sides: Readonly<Partial<Record<K, () => Promise<number>>>>,
): Promise<Readonly<Record<K, Series>>> {
  const names = Object.keys(sides) as K[];
  const series = Object.fromEntries(names.map((name) => [name, []])) as unknown as Record<K, number[]>;
  for (let repeat = 0; repeat < repeats; repeat++) {
    for (const name of names) {
      series[name].push((await sides[name]?.()) ?? Number.NaN);
    }
    const last = names.map((name) => series[name].at(-1)?.toFixed(1)).join(' ');
    process.stderr.write(`  ${what} ${repeat + 1}/${repeats}: ${last}\n`);
  }
  return series;
}
