// A cluster whose nodes are hollow only because no engine ran gets real ones from the next `up` that finds one.
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { obstacleToMove } from '../container/move-in.ts';
import type { FindEngine } from '../engine/provider.ts';
import type { ClusterConfig, UpFlags } from '../state/config.ts';

/** Where the nodes can become real; undefined if they stay as they are. */
export async function placeOfRealNodes(
  recorded: ClusterConfig | undefined,
  flags: UpFlags,
  findEngine: FindEngine,
  progress: Pick<Progress, 'note'>,
): Promise<'host' | 'container' | undefined> {
  if (recorded?.hollowReason === undefined || flags.runtime === 'hollow') {
    return undefined;
  }
  const outcome = await findEngine().catch((error: unknown) => {
    // The cluster has worked without an engine, so only one that asks for a runtime needs it.
    if (!(error instanceof Failure) || flags.runtime !== undefined) {
      throw error;
    }
    progress.note(`the nodes stay hollow: ${error.message}`);
    return undefined;
  });
  if (outcome?.kind !== 'container') {
    return outcome?.kind === 'ready' ? 'host' : undefined;
  }
  const obstacle = obstacleToMove(recorded);
  if (obstacle !== undefined) {
    progress.note(`the nodes stay hollow: real ones need a cluster inside a container, and ${obstacle}`);
    return undefined;
  }
  return 'container';
}
