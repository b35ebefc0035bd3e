import { printRows, type Row } from './figures.ts';
import { failover, handOver } from './store/failover.ts';
import { elections, loopDelay } from './store/loop-delay.ts';
import { putsBesideCheckout } from './store/other-checkout.ts';
import { putsOfOne, putsOfThree, readsOfThree } from './store/requests.ts';

interface Part {
  readonly measure: () => Promise<readonly Row[]>;
  /** Too long for a run of all parts. */
  readonly onlyByName?: boolean;
}

const parts: Readonly<Record<string, Part>> = {
  puts: { measure: putsOfOne },
  'puts-3': { measure: putsOfThree },
  'reads-3': { measure: readsOfThree },
  delay: { measure: loopDelay },
  failover: { measure: failover },
  'hand-over': { measure: handOver },
  'puts-beside': { measure: putsBesideCheckout, onlyByName: true },
  elections: { measure: elections, onlyByName: true },
};

/**
 * The store compared with etcd in the same run: `npm run bench -- store`, or for some
 * parts, `npm run bench -- store puts failover`. Each part takes a minute or two.
 */
export async function run(wanted: readonly string[]): Promise<void> {
  const unknown = wanted.filter((name) => !Object.hasOwn(parts, name));
  if (unknown.length > 0) {
    throw new Error(`There is no part ${unknown.join(', ')}: ${Object.keys(parts).join(', ')}`);
  }
  // Cleanup runs on exit, which an unhandled signal would skip.
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => process.exit(130));
  }
  const rows: Row[] = [];
  try {
    for (const [name, { measure, onlyByName }] of Object.entries(parts)) {
      if (wanted.length === 0 ? onlyByName === true : !wanted.includes(name)) {
        continue;
      }
      process.stderr.write(`${name}\n`);
      rows.push(...(await measure()));
    }
  } finally {
    printRows(rows);
  }
}
