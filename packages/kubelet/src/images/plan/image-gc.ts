// Which images a node that runs out of disk can do without: the ones that nobody has used for longest go first.
import type { ImageFacts } from '../../runtime/runtime.ts';

export interface KeptImage {
  readonly image: ImageFacts;
  readonly firstSeenMs: number;
  readonly lastUsedMs: number;
}

export interface GarbageLimits {
  /** Share of the disk in use, 0 to 1, from which on images are removed; 1: never. */
  readonly high: number;
  /** Down to this share. */
  readonly low: number;
  readonly ageMsMin: number;
}

/** Bytes to free; 0 when there is room enough. */
export function bytesToFree(usedBytes: number, capacityBytes: number, { high, low }: GarbageLimits): number {
  if (high >= 1 || capacityBytes === 0 || usedBytes / capacityBytes < high) return 0;
  return Math.ceil(usedBytes - capacityBytes * low);
}

/** @param isUsed whether a container needs the image, or the node itself does */
export function imagesToRemove(
  images: readonly KeptImage[],
  isUsed: (image: ImageFacts) => boolean,
  wantedBytes: number,
  nowMs: number,
  ageMsMin: number,
): readonly ImageFacts[] {
  const removable = images
    .filter(({ image, firstSeenMs }) => !isUsed(image) && nowMs - firstSeenMs >= ageMsMin)
    .sort((left, right) => left.lastUsedMs - right.lastUsedMs || left.firstSeenMs - right.firstSeenMs);
  const chosen: ImageFacts[] = [];
  let freed = 0;
  for (const { image } of removable) {
    if (freed >= wantedBytes) break;
    chosen.push(image);
    freed += image.sizeBytes;
  }
  return chosen;
}
