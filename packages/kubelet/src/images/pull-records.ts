// Who may use an image that a node has (KEP-2535): whoever could have pulled it. One that was pulled with credentials is for pods
// that have them, too; one that this kubelet never pulled is for all.
import { createHash } from 'node:crypto';
import { readFile, rename, writeFile } from 'node:fs/promises';
import type { Secret } from '@wherry/api';
import { KeyedTurns } from '../concurrency/keyed-mutex.ts';
import type { PullCredential } from './plan/keyring.ts';

/** More than a disk holds; beyond that the one that was locked first is open again. */
const imagesMax = 10_000;

/** What opens an image: its pull secret, whatever that says by now, and the credentials, whatever secret they are in. */
export function keysOf({ metadata }: Secret, { server, username, password }: PullCredential): readonly string[] {
  const hash = createHash('sha256').update(JSON.stringify([server, username, password]));
  return [metadata?.uid ?? '', hash.digest('hex')].filter((key) => key !== '');
}

export class ImageKeys {
  readonly #path: string | undefined;
  readonly #turns = new KeyedTurns();
  #images: Map<string, readonly string[]> | undefined;

  /** @param path of the file by which the next kubelet knows; undefined: there is none */
  constructor(path: string | undefined) {
    this.#path = path;
  }

  /** @param keys of the pod that wants it, asked for only when the image is not for all */
  async opens(image: string, keys: () => Promise<readonly string[]>): Promise<boolean> {
    const fitting = (await this.#read()).get(image);
    return fitting === undefined || (await keys()).some((key) => fitting.includes(key));
  }

  /** @param keys with which it was pulled; none: anybody can */
  async pulled(image: string, keys: readonly string[]): Promise<void> {
    const images = await this.#read();
    const before = images.get(image);
    if (keys.length === 0 ? before === undefined : keys.every((key) => before?.includes(key) === true)) return;
    if (keys.length === 0) images.delete(image);
    else images.set(image, [...new Set([...(before ?? []), ...keys])]);
    const [oldest] = images.keys();
    if (images.size > imagesMax && oldest !== undefined) images.delete(oldest);
    await this.#turns.run('write', () => this.#write(images));
  }

  async #read(): Promise<Map<string, readonly string[]>> {
    if (this.#images !== undefined) return this.#images;
    const text = this.#path === undefined ? '{}' : await readFile(this.#path, 'utf8').catch(noneYet);
    const stored: Readonly<Record<string, readonly string[]>> = JSON.parse(text);
    // Somebody else may have read it meanwhile.
    this.#images ??= new Map(Object.entries(stored));
    return this.#images;
  }

  async #write(images: ReadonlyMap<string, readonly string[]>): Promise<void> {
    if (this.#path === undefined) return;
    await writeFile(`${this.#path}.new`, JSON.stringify(Object.fromEntries(images)), { mode: 0o600 });
    await rename(`${this.#path}.new`, this.#path);
  }
}

function noneYet(error: unknown): string {
  if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return '{}';
  throw error;
}
