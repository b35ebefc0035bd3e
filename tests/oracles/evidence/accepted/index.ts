import { isOfCluster } from '../chance.ts';
import { acceptedOfClusters } from './clusters.ts';
import { acceptedOfDaemons } from './daemons.ts';
import type { Accepted } from './entry.ts';
import { acceptedOfOracles } from './oracles.ts';

/** A scenario of one daemon has the shortest list, since it has no starts, stops and peers. */
export function acceptedIn(scenario: string): readonly Accepted[] {
  if (scenario.startsWith('oracle/')) {
    return [...acceptedOfDaemons, ...acceptedOfOracles, ...acceptedOfClusters];
  }
  return isOfCluster(scenario) ? [...acceptedOfDaemons, ...acceptedOfClusters] : acceptedOfDaemons;
}
