// Records the credentials with which each image was pulled (KEP-2535). Only pods with matching credentials may use such
// an image. Images that this kubelet never pulled are open to all pods.
// Upstream: pkg/kubelet/images/pullmanager/image_pull_manager.go.

import type { Secret } from '@wherry/api';
import { sha256 } from '@wherry/formats';
import { KeyedMutex } from '../concurrency/keyed-mutex.ts';
import type { StateFile } from '../host/state-file.ts';
import type { PullCredential } from './plan/keyring.ts';

/** More images than a disk holds. Beyond it the oldest record is dropped, which opens that image to all pods. */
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

  /** @param keys returns the pod's keys; called only for a restricted image */
  async isAccessible(image: string, keys: () => Promise<readonly string[]>): Promise<boolean> {
    const allowed = (await this.#read()).get(image);
    return allowed === undefined || (await keys()).some((key) => allowed.includes(key));
  }

  /** @param keys the keys of the credentials that pulled it; empty for an anonymous pull, which opens it to all pods */
  async recordPull(image: string, keys: readonly string[]): Promise<void> {
    const images = await this.#read();
    const before = images.get(image);
    if (keys.length === 0 ? before === undefined : keys.every((key) => before?.includes(key) === true)) return;
    if (keys.length === 0) images.delete(image);
    else images.set(image, [...new Set([...(before ?? []), ...keys])]);
    const [oldest] = images.keys();
    if (images.size > IMAGES_MAX && oldest !== undefined) images.delete(oldest);
    await this.#mutex.run('write', () => this.#write(images));
  }

  async #read(): Promise<Map<string, readonly string[]>> {
    if (this.#images !== undefined) return this.#images;
    const text = await this.#file?.read();
    const stored: Readonly<Record<string, readonly string[]>> = JSON.parse(text ?? '{}');
    // A concurrent call may have loaded the file meanwhile.
    this.#images ??= new Map(Object.entries(stored));
    return this.#images;
  }

  async #write(images: ReadonlyMap<string, readonly string[]>): Promise<void> {
    await this.#file?.write(JSON.stringify(Object.fromEntries(images)));
  }
}
