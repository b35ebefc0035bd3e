// Chooses the images that garbage collection removes: the least recently used first.
import type { ImageInfo } from '../../runtime/runtime.ts';

export interface ImageRecord {
  readonly image: ImageInfo;
  readonly firstSeenMs: number;
  readonly lastUsedMs: number;
}

export interface ImageGcPolicy {
  /** Disk usage, from 0 to 1, at which collection starts; 1 disables it. */
  readonly high: number;
  /** Disk usage at which collection stops. */
  readonly low: number;
  readonly ageMsMin: number;
  /** An image that is unused for longer is removed whatever the disk usage. 0 or absent disables that. */
  readonly ageMsMax?: number;
}

/** Bytes to free; 0 below the high threshold. */
export function bytesToFree(usedBytes: number, capacityBytes: number, { high, low }: ImageGcPolicy): number {
  if (high >= 1 || capacityBytes === 0 || usedBytes / capacityBytes < high) {
    return 0;
  }
  return Math.ceil(usedBytes - capacityBytes * low);
}

/** @param isUsed whether a container or the node itself needs the image */
export function imagesToRemove(
  images: readonly ImageRecord[],
  isUsed: (image: ImageInfo) => boolean,
  wantedBytes: number,
  nowMs: number,
  ageMsMin: number,
): readonly ImageInfo[] {
  const removable = images
    .filter(({ image, firstSeenMs }) => !isUsed(image) && nowMs - firstSeenMs >= ageMsMin)
    .sort((left, right) => left.lastUsedMs - right.lastUsedMs || left.firstSeenMs - right.firstSeenMs);
  const chosen: ImageInfo[] = [];
  let freed = 0;
  for (const { image } of removable) {
    if (freed >= wantedBytes) {
      break;
    }
    chosen.push(image);
    freed += image.sizeBytes;
  }
  return chosen;
}

/** Whether the image has not been used for the maximum age, counted at the earliest from when it was first seen. */
export function isExpired(
  { firstSeenMs, lastUsedMs }: ImageRecord,
  nowMs: number,
  { ageMsMax = 0 }: ImageGcPolicy,
): boolean {
  return ageMsMax > 0 && nowMs - Math.max(firstSeenMs, lastUsedMs) > ageMsMax;
}
