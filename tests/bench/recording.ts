import { load } from './api/load.ts';
import { creation } from './api/requests.ts';
import { Comparison } from './plane/comparison.ts';

/**
 * `npm run bench -- recording`: what the failure lab's record costs. It is made of what daemons log, nearly all of it by the API
 * server, of each change; here beside one that logs none.
 */
export async function run(): Promise<void> {
  // Many: what the disk and the collector do at times then meets both sides alike.
  await using comparison = await Comparison.of(['recorded'], 'wherry', { repeats: '21', alone: false });
  for (const plane of comparison.planes) {
    await plane.serveAnew();
    plane.start('controller-manager');
  }
  await load(comparison, {
    ...creation,
    number: '',
    what: 'create a Pod, with its record',
    goal: '≥ 0.95 ×',
    atOnce: 16,
  });
}
