// Removes images that no container uses when the disk fills up. An engine may belong to others as well, so this is off
// unless the node is told that it may (--image-gc-high-threshold).
import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { EventSink } from '../apiclient/pod-events.ts';
import { type ImageFacts, type Runtime, RuntimeError } from '../runtime/runtime.ts';
import { bytesToFree, type GarbageLimits, imagesToRemove, type KeptImage } from './plan/image-gc.ts';

export interface ImageCollectorOptions {
  readonly limits: GarbageLimits;
  readonly runtime: Runtime;
  /** Of the file system that holds the images. */
  readonly disk: () => Promise<{ readonly usedBytes: number; readonly capacityBytes: number }>;
  readonly events: EventSink;
  readonly nodeName: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Upstream's period. */
const collectMs = 300_000;

export class ImageCollector {
  readonly #options: ImageCollectorOptions;
  readonly #kept = new Map<string, KeptImage>();

  constructor(options: ImageCollectorOptions) {
    this.#options = options;
  }

  get isOn(): boolean {
    return this.#options.limits.high < 1;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#options;
    while (this.isOn && (await pause(clock, collectMs, signal))) {
      try {
        await this.collect();
      } catch (error) {
        logger.warn({ err: error }, 'cannot collect unused images');
      }
    }
  }

  async collect(): Promise<void> {
    const { disk, limits, events, nodeName } = this.#options;
    const { usedBytes, capacityBytes } = await disk();
    const wanted = bytesToFree(usedBytes, capacityBytes, limits);
    const freed = await this.#free(wanted);
    if (freed >= wanted) return;
    const message = `Failed to garbage collect required amount of images. Attempted to free ${wanted} bytes, but only found ${freed} bytes eligible to free.`;
    events.event(
      { apiVersion: 'v1', kind: 'Node', name: nodeName, uid: nodeName },
      'Warning',
      'FreeDiskSpaceFailed',
      message,
    );
  }

  /** Removes every image that nobody uses. @returns whether there was one */
  async removeUnused(): Promise<boolean> {
    return this.isOn && (await this.#free(Number.POSITIVE_INFINITY)) > 0;
  }

  /** @returns bytes freed */
  async #free(wantedBytes: number): Promise<number> {
    const { runtime, limits, clock, logger } = this.#options;
    const isUsed = await this.#look();
    const chosen = imagesToRemove([...this.#kept.values()], isUsed, wantedBytes, clock.now(), limits.ageMsMin);
    let freed = 0;
    for (const image of chosen) {
      try {
        await runtime.removeImage(image.id);
        freed += image.sizeBytes;
        logger.info({ image: image.names[0] ?? image.id, bytes: image.sizeBytes }, 'removed an unused image');
      } catch (error) {
        // A container that is not ours uses it.
        if (!(error instanceof RuntimeError)) throw error;
      }
    }
    return freed;
  }

  /** Notes which images are there and in use now. */
  async #look(): Promise<(image: ImageFacts) => boolean> {
    const { runtime, clock } = this.#options;
    const nowMs = clock.now();
    const [images, pods] = await Promise.all([runtime.images(), runtime.list()]);
    const ofPods = pods.flatMap((pod) => pod.containers.flatMap(({ image, imageId }) => [image, imageId]));
    const used = new Set([...ofPods, ...runtime.pinnedImages]);
    const isUsed = ({ id, reference, names }: ImageFacts) =>
      used.has(id) || used.has(reference) || names.some((name) => used.has(name));
    for (const id of this.#kept.keys()) if (!images.some((image) => image.id === id)) this.#kept.delete(id);
    for (const image of images) {
      const known = this.#kept.get(image.id);
      const lastUsedMs = isUsed(image) ? nowMs : (known?.lastUsedMs ?? 0);
      this.#kept.set(image.id, { image, firstSeenMs: known?.firstSeenMs ?? nowMs, lastUsedMs });
    }
    return isUsed;
  }
}
