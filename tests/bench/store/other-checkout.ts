import { resolve } from 'node:path';
import { interleave, type Row } from '../figures.ts';
import { Members } from './members.ts';
import { ownLoad } from './own-client.ts';

/** Many short turns, since the difference is small beside the disk's changes of speed. */
const REPEATS = 21;
const SECONDS = 1;

/** Durable puts beside the store of another checkout, such as that of the latest release. */
export async function putsBesideCheckout(): Promise<readonly Row[]> {
  const { WHERRY_BENCH_CHECKOUT: checkout } = process.env;
  if (checkout === undefined) {
    throw new Error('Set WHERRY_BENCH_CHECKOUT to the folder of another checkout');
  }
  const rows: Row[] = [];
  for (const count of [1, 3]) {
    const ours = await Members.make('wherry', count);
    const theirs = await Members.make('wherry', count, resolve(checkout));
    try {
      for (const members of [ours, theirs]) {
        members.startAll();
        await members.leader();
      }
      for (const inFlight of [1, 64]) {
        rows.push(await measure(ours, theirs, inFlight));
      }
    } finally {
      await ours.close();
      await theirs.close();
    }
  }
  return rows;
}

async function measure(ours: Members, theirs: Members, inFlight: number): Promise<Row> {
  const what = `durable put 256 B, ${ours.places.length} of each store, ${inFlight} in flight`;
  const load = (members: Members) => () => ownLoad(members, 'Put', inFlight, SECONDS);
  const series = await interleave(REPEATS, what, load(ours), load(theirs));
  return { what, unit: '/s', ours: series.ours, peer: { name: 'other', series: series.theirs }, goal: '≥ 0.95 ×' };
}
