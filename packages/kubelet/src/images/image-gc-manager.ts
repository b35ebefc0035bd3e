// Removes unused images when the disk fills up. The engine may be shared with other users, so this is off unless
// --image-gc-high-threshold or --image-maximum-gc-age enables it.
// Upstream: pkg/kubelet/images/image_gc_manager.go.

import { type Clock, type Logger, pause } from '@wherry/daemon';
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

/** Upstream's ImageGCPeriod. */
const COLLECT_MS = 300_000;

export class ImageGcManager {
  readonly #options: ImageGcManagerOptions;
  readonly #records = new Map<string, ImageRecord>();

  constructor(options: ImageGcManagerOptions) {
    this.#options = options;
  }

  get isEnabled(): boolean {
    return this.#options.limits.high < 1;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger, limits } = this.#options;
    if (!this.isEnabled && !limits.ageMsMax) return;
    // At once, as upstream: an image's age counts from the first pass that sees it.
    do {
      try {
        await this.collect();
      } catch (error) {
        logger.warn({ err: error }, 'Image garbage collection failed');
      }
    } while (await pause(clock, COLLECT_MS, signal));
  }

  async collect(): Promise<void> {
    const { disk, limits, events, nodeName } = this.#options;
    const { usedBytes, capacityBytes } = await disk();
    const wanted = bytesToFree(usedBytes, capacityBytes, limits);
    const freed = await this.#free(wanted);
    if (freed >= wanted) return;
    const message = `Failed to garbage collect required amount of images. Attempted to free ${wanted} bytes, but only found ${freed} bytes eligible to free.`;
    events.event(nodeReference(nodeName), 'Warning', 'FreeDiskSpaceFailed', message);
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
        logger.info({ image: image.names[0] ?? image.id, bytes: image.sizeBytes }, 'removed an unused image');
      } catch (error) {
        // A container that this kubelet does not manage uses the image.
        if (!(error instanceof RuntimeError)) throw error;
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
    for (const id of this.#records.keys()) if (!images.some((image) => image.id === id)) this.#records.delete(id);
    for (const image of images) {
      const known = this.#records.get(image.id);
      const lastUsedMs = isUsed(image) ? nowMs : (known?.lastUsedMs ?? 0);
      this.#records.set(image.id, { image, firstSeenMs: known?.firstSeenMs ?? nowMs, lastUsedMs });
    }
    return isUsed;
  }
}
