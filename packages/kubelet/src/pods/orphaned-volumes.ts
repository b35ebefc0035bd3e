// Cleans up the directories, mounts, logs and ResourceClaims of pods that were deleted while the kubelet was down.
// Upstream: pkg/kubelet/kubelet_volumes.go, cleanupOrphanedPodDirs.
import { inGoWording, pause } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { PodEnvironment } from './pod-environment.ts';

const RETRY_MS = 10_000;

/**
 * Retries until all are removed. A CSI driver starts after the kubelet, and its volume is unavailable to other pods
 * until then.
 * @param isKnown whether the pod still exists, in the API or in the runtime
 */
export async function removeOrphanedVolumes(
  isKnown: (podUid: string) => boolean,
  { volumes, claims, logs, clock, logger }: Pick<PodEnvironment, 'volumes' | 'claims' | 'logs' | 'clock' | 'logger'>,
  signal: AbortSignal,
): Promise<void> {
  let remaining = [...new Set([...(await volumes.pods()), ...(await claims.pods())])];
  do {
    const failed: string[] = [];
    const remove = async (uid: string): Promise<void> => {
      if (isKnown(uid)) {
        return;
      }
      try {
        // First, since only the pod's directory shows that these logs are this kubelet's.
        await logs?.removePod(uid);
        await volumes.tearDown(uid);
        await claims.tearDown(uid);
        logger.info({ podUID: uid }, 'Cleaned up orphaned pod volumes dir');
      } catch (error) {
        const why = inGoWording(messageOf(error));
        const err = `orphaned pod "${uid}" found, but error occurred when trying to remove the volumes dir: ${why}`;
        logger.warn({ err, podUID: uid }, 'Failed to remove orphaned pod dir');
        failed.push(uid);
      }
    };
    // Side by side, so that a driver that hangs for one pod does not hold the volumes of the others.
    await Promise.all(remaining.map(remove));
    remaining = failed;
  } while (remaining.length > 0 && (await pause(clock, RETRY_MS, signal)));
}
