// Images of one hollow node: names only.
import type { Clock } from '@wherry/daemon';
import { type ImageInfo, RuntimeError } from '../../runtime/runtime.ts';

const IMAGE_SIZE_BYTES = 10 << 20;

export class HollowImages {
  readonly #clock: Clock;
  readonly #pullFailure: (reference: string) => string | undefined;
  readonly #present = new Map<string, ImageInfo>();

  constructor(clock: Clock, pullFailure: (reference: string) => string | undefined = () => undefined) {
    this.#clock = clock;
    this.#pullFailure = pullFailure;
  }

  get(reference: string): ImageInfo | undefined {
    return this.#present.get(reference);
  }

  list(): readonly ImageInfo[] {
    return [...this.#present.values()];
  }

  add(reference: string): void {
    if (this.#present.has(reference)) {
      return;
    }
    const id = `hollow:${reference}`;
    this.#present.set(reference, { id, reference: id, names: [reference], sizeBytes: IMAGE_SIZE_BYTES, user: '' });
  }

  remove(id: string): void {
    for (const [name, image] of this.#present) {
      if (image.id === id) {
        this.#present.delete(name);
      }
    }
  }

  /** @throws RuntimeError */
  async pull(reference: string, ms: number, failure: string | undefined, signal?: AbortSignal): Promise<void> {
    if (ms > 0) {
      await this.#clock.sleep(ms, signal);
    }
    const message = failure ?? this.#pullFailure(reference);
    if (message !== undefined) {
      throw new RuntimeError('refused', message);
    }
    this.add(reference);
  }
}
