// Files and mounts of pods that ended while no kubelet ran.
import { pause } from '@wherry/daemon';
import type { PodEnvironment } from './pod-environment.ts';

const retryMs = 10_000;

/**
 * Removes them all, however long it takes: the driver of a volume starts after the kubelet, and until it has let go nobody
 * else gets the volume.
 * @param isKnown whether somebody sees to the pod
 */
export async function removeLeftVolumes(
  isKnown: (podUid: string) => boolean,
  { volumes, clock, logger }: Pick<PodEnvironment, 'volumes' | 'clock' | 'logger'>,
  signal: AbortSignal,
): Promise<void> {
  let left = await volumes.pods();
  do {
    const failed: string[] = [];
    for (const uid of left) {
      if (isKnown(uid)) continue;
      try {
        await volumes.tearDown(uid);
      } catch (error) {
        logger.warn({ err: error, podUid: uid }, 'cannot remove the volumes of a pod that is gone yet');
        failed.push(uid);
      }
    }
    left = failed;
  } while (left.length > 0 && (await pause(clock, retryMs, signal)));
}
