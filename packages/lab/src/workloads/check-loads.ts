import type { ReadSource } from '../cluster/cluster.ts';
import { allSteps, type Step } from '../experiments/experiment.ts';
import { Assumptions } from './assumptions.ts';
import { readManifests } from './read-manifests.ts';

/**
 * Reads the manifests of the `load` steps, so that a mistake in them does not wait for its step.
 * @param isRereadable false for what only the step may read, such as a pipe
 * @throws Error as the step would
 */
export async function checkLoads(
  steps: readonly Step[],
  read: ReadSource,
  isRereadable: (path: string) => boolean,
): Promise<void> {
  const loaded = allSteps(steps).flatMap((step) => (step.kind === 'load' && step.optional !== true ? step.path : []));
  for (const paths of new Set(loaded)) {
    if (paths.split(',').every(isRereadable)) {
      await readManifests(paths, read, new Assumptions());
    }
  }
}
