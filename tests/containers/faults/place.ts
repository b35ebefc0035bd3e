import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProcessPlace } from '../../harness/leftover-processes.ts';

/**
 * The cluster under test has its own network namespace and Docker engine, so that faults affect no other cluster on
 * this machine. Names are fixed, so that the leftovers of an earlier run can be found.
 */
export const place: ProcessPlace = {
  name: 'faults',
  namespace: 'wherry-faults',
  controlGroup: '/wherry-faults',
};

export const engineFolder = join(tmpdir(), 'wherry-test-faults-engine');
export const engineSocket = join(engineFolder, 'docker.sock');

/** An environment variable that is set inside the namespace. */
export const INSIDE = 'WHERRY_TEST_FAULTS_INSIDE';

export const clusterName = 'faults';

/** As tests/harness/cluster.ts names it. Kept after a run, for its logs; the next run removes it. */
export const clusterHome = join(tmpdir(), `wherry-test-${clusterName}`);
