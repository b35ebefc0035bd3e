import { load } from './api/load.ts';
import { creation } from './api/requests.ts';
import { Comparison } from './plane/comparison.ts';

/**
 * `npm run bench -- recording`: the cost of the failure lab's record. The record consists of daemon logs, nearly all of
 * it the API server's log of each write, so this compares with an API server that logs none.
 */
export async function run(): Promise<void> {
  // Many repeats, so that occasional disk and GC pauses affect both sides alike.
  await using comparison = await Comparison.of(['wherry'], 'unaudited', { repeats: '21', alone: false });
  const recorded = { ...creation, what: 'create a Pod, with its record', goals: { 16: '≥ 0.95 ×' } };
  await load(comparison, recorded, { seconds: 2 });
}
