// Records the credentials with which each image was pulled (KEP-2535). Only pods with matching credentials may use such
// an image. The verification policy decides about images that this kubelet never pulled.
// Upstream: pkg/kubelet/images/pullmanager/image_pull_manager.go.

import type { Secret } from '@wherry/api';
import { KeyedMutex } from '@wherry/daemon';
import { explaining, sha256 } from '@wherry/formats';
import type { StateFile } from '../host/state-file.ts';
import type { PullCredential } from './plan/keyring.ts';

/**
 * More images than a disk holds. Beyond it the records of removed images are dropped. That of a present image stays,
 * since the image would otherwise count as never pulled, and be open to all pods.
 */
const IMAGES_MAX = 10_000;

/**
 * The keys that grant access to an image: the UID of the pull secret, and a hash of the credentials. Either is enough.
 */
export function accessKeys({ metadata }: Secret, { server, username, password }: PullCredential): readonly string[] {
  const hash = sha256(JSON.stringify([server, username, password]));
  return [metadata?.uid ?? '', hash.toString('hex')].filter((key) => key !== '');
}

export class PullRecords {
  readonly #file: StateFile | undefined;
  readonly #mutex = new KeyedMutex();
  #images: Map<string, readonly string[]> | undefined;

  /** @param file keeps the records across restarts; undefined keeps them in memory only */
  constructor(file: StateFile | undefined) {
    this.#file = file;
  }

  /** The keys that grant access to the image. Empty if all pods have access, and undefined if it was never pulled. */
  async keysOf(image: string): Promise<readonly string[] | undefined> {
    return (await this.#read()).get(image);
  }

  /**
   * @param image begins with the image's ID and a blank
   * @param keys the keys of the pull secret that pulled it; empty without one, which opens it to all pods for good
   * @param presentIds lists the images that the runtime has
   */
  async recordPull(
    image: string,
    keys: readonly string[],
    presentIds: () => Promise<readonly string[]>,
  ): Promise<void> {
    const images = await this.#read();
    const before = images.get(image);
    const isOpen = keys.length === 0 || before?.length === 0;
    const after = isOpen ? [] : [...new Set([...(before ?? []), ...keys])];
    if (after.length === before?.length) {
      return;
    }
    images.set(image, after);
    await this.#mutex.run('write', () => this.#write(images));
    if (images.size <= IMAGES_MAX) {
      return;
    }
    // Another pull may add a record while the runtime is asked.
    const recorded = [...images.keys()];
    const present = new Set(await presentIds());
    for (const key of recorded) {
      if (!present.has(key.slice(0, key.indexOf(' ')))) {
        images.delete(key);
      }
    }
    await this.#mutex.run('write', () => this.#write(images));
  }

  async #read(): Promise<Map<string, readonly string[]>> {
    if (this.#images !== undefined) {
      return this.#images;
    }
    const text = await this.#file?.read();
    // Without the records every pod could use every image, so that is left to the administrator.
    const failure = `Cannot read ${this.#file?.path}; deleting it opens the node's images to all pods`;
    const stored = explaining(failure, () => Object.entries<readonly string[]>(JSON.parse(text ?? '{}')));
    // A concurrent call may have loaded the file meanwhile.
    this.#images ??= new Map(stored);
    return this.#images;
  }

  async #write(images: ReadonlyMap<string, readonly string[]>): Promise<void> {
    await this.#file?.write(JSON.stringify(Object.fromEntries(images)));
  }
}
