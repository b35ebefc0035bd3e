// Removes unused images when the disk fills up. The engine may be shared with other users, so this is off unless
// --image-gc-high-threshold or --image-maximum-gc-age enables it.
// Upstream: pkg/kubelet/images/image_gc_manager.go.

import { type Clock, declareWait, type Logger, pause } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { type EventSink, nodeReference } from '../apiclient/pod-events.ts';
import { type ImageInfo, type Runtime, RuntimeError } from '../runtime/runtime.ts';
import { bytesToFree, type ImageGcPolicy, type ImageRecord, imagesToRemove, isExpired } from './plan/image-gc.ts';

export interface ImageGcManagerOptions {
  readonly limits: ImageGcPolicy;
  readonly runtime: Runtime;
  /** Usage of the file system that holds the images. */
  readonly disk: () => Promise<{ readonly usedBytes: number; readonly capacityBytes: number }>;
  readonly events: EventSink;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

const COLLECTION = declareWait({
  id: 'image-gc',
  ms: 300_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, ImageGCPeriod', length: '5 min' },
  standing: { kind: 'unchecked', why: 'The simulation has no collection of images, so no experiment compares it.' },
});

const OVER_THRESHOLD =
  'Disk usage on image filesystem is over the high threshold, trying to free bytes down to the low threshold';

function formatSize(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = units.findLastIndex((_, index) => bytes >= 1024 ** index);
  return power < 1 ? `${bytes} B` : `${(bytes / 1024 ** power).toFixed(1)} ${units[power]}`;
}

export class ImageGcManager {
  readonly #options: ImageGcManagerOptions;
  readonly #records = new Map<string, ImageRecord>();
  #hasFailed = false;

  constructor(options: ImageGcManagerOptions) {
    this.#options = options;
  }

  get isEnabled(): boolean {
    return this.#options.limits.high < 1;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, limits } = this.#options;
    if (!this.isEnabled && !limits.ageMsMax) {
      return;
    }
    // At once, as upstream: an image's age counts from the first pass that sees it.
    do {
      await this.collect().catch((error: unknown) => this.#failed(messageOf(error)));
    } while (await pause(clock, COLLECTION.ms, signal));
  }

  async collect(): Promise<void> {
    const { disk, limits, events, nodeName, logger } = this.#options;
    const { usedBytes, capacityBytes } = await disk();
    const wanted = bytesToFree(usedBytes, capacityBytes, limits);
    const usage = Math.ceil((usedBytes * 100) / capacityBytes);
    if (wanted > 0) {
      logger.info({ usage, amountToFree: wanted }, OVER_THRESHOLD);
    }
    const freed = await this.#free(wanted);
    if (freed >= wanted) {
      this.#hasFailed = false;
      return;
    }
    const message = `Insufficient free disk space on the node's image filesystem (${usage}% of ${formatSize(capacityBytes)} used). Failed to free sufficient space by deleting unused images (freed ${freed} bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.`;
    events.event(nodeReference(nodeName), 'Warning', 'FreeDiskSpaceFailed', message);
    this.#failed(message);
  }

  #failed(err: string): void {
    const { logger, events, nodeName } = this.#options;
    if (this.#hasFailed) {
      logger.warn({ err }, 'Image garbage collection failed multiple times in a row');
      events.event(nodeReference(nodeName), 'Warning', 'ImageGCFailed', err);
    } else {
      logger.warn({ err }, 'Image garbage collection failed once. Stats initialization may not have completed yet');
    }
    this.#hasFailed = true;
  }

  /**
   * Removes all unused images.
   * @returns whether any was removed
   */
  async removeUnused(): Promise<boolean> {
    return this.isEnabled && (await this.#free(Number.POSITIVE_INFINITY)) > 0;
  }

  /** @returns bytes freed */
  async #free(wantedBytes: number): Promise<number> {
    const { runtime, limits, clock, logger } = this.#options;
    const isUsed = await this.#detectImages();
    const nowMs = clock.now();
    const records = [...this.#records.values()];
    const expired = records.filter((record) => isExpired(record, nowMs, limits)).map(({ image }) => image);
    const leftBytes = wantedBytes - expired.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    const others = records.filter(({ image }) => !expired.includes(image));
    const chosen = [...expired, ...imagesToRemove(others, isUsed, leftBytes, nowMs, limits.ageMsMin)];
    let freed = 0;
    for (const image of chosen) {
      try {
        await runtime.removeImage(image.id);
        freed += image.sizeBytes;
        logger.info({ image: image.names[0] ?? image.id, bytes: image.sizeBytes }, 'Removing image to free bytes');
      } catch (error) {
        // A container that this kubelet does not manage uses the image.
        if (!(error instanceof RuntimeError)) {
          throw error;
        }
      }
    }
    return freed;
  }

  /**
   * Updates the image records.
   * @returns whether an image is in use
   */
  async #detectImages(): Promise<(image: ImageInfo) => boolean> {
    const { runtime, clock } = this.#options;
    const nowMs = clock.now();
    const [images, pods] = await Promise.all([runtime.images(), runtime.list()]);
    const ofPods = pods.flatMap((pod) => pod.containers.flatMap(({ image, imageId }) => [image, imageId]));
    const used = new Set([...ofPods, ...runtime.pinnedImages]);
    const isUsed = ({ id, reference, names }: ImageInfo) =>
      used.has(id) || used.has(reference) || names.some((name) => used.has(name));
    for (const id of this.#records.keys()) {
      if (!images.some((image) => image.id === id)) {
        this.#records.delete(id);
      }
    }
    for (const image of images) {
      const known = this.#records.get(image.id);
      const lastUsedMs = isUsed(image) ? nowMs : (known?.lastUsedMs ?? 0);
      this.#records.set(image.id, { image, firstSeenMs: known?.firstSeenMs ?? nowMs, lastUsedMs });
    }
    return isUsed;
  }
}
