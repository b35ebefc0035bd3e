// Reads an image's /etc/passwd and /etc/group. Docker serves files only from containers, so one is created and never
// started.

import type { IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setNewest } from '@wherry/formats';
import type Docker from 'dockerode';
import type { ImageAccounts } from '../../podspec/process-user.ts';
import { RuntimeError } from '../runtime.ts';
import { unlessNotFound } from './errors.ts';
import type { HeldImages } from './held-images.ts';

const FILE_BYTES_MAX = 4 << 20;
/** Beyond this many images, the least recently used one is dropped from the cache. */
const CACHED_IMAGES_MAX = 32;

export class ImageAccountsCache {
  readonly #images: HeldImages;
  readonly #byImage = new Map<string, Promise<ImageAccounts>>();

  constructor(images: HeldImages) {
    this.#images = images;
  }

  /** @param podUid the pod whose cleanup removes the temporary container if the kubelet dies meanwhile */
  of(imageId: string, podUid: string): Promise<ImageAccounts> {
    const accounts = this.#byImage.get(imageId) ?? this.#read(imageId, podUid);
    setNewest(this.#byImage, imageId, accounts, CACHED_IMAGES_MAX);
    return accounts;
  }

  async #read(imageId: string, podUid: string): Promise<ImageAccounts> {
    try {
      return await this.#images.withContainer(podUid, imageId, async (container) => ({
        passwd: await readContainerFile(container, '/etc/passwd'),
        group: await readContainerFile(container, '/etc/group'),
      }));
    } catch (error) {
      this.#byImage.delete(imageId);
      throw error;
    }
  }
}

interface PathStat {
  readonly size: number;
  /** Go's FileMode: the bits above the permissions give the file type. */
  readonly mode: number;
  /** Fully resolved, inside the container. */
  readonly linkTarget?: string;
}

const FIRST_TYPE_BIT = 2 ** 24;

/** Empty if there is no such regular file. */
async function readContainerFile(container: Docker.Container, path: string, followsLink = true): Promise<string> {
  const response = (await container.getArchive({ path }).catch(unlessNotFound)) as IncomingMessage | undefined;
  if (response === undefined) {
    return '';
  }
  const header = String(response.headers['x-docker-container-path-stat']);
  const { size, mode, linkTarget } = JSON.parse(Buffer.from(header, 'base64').toString()) as PathStat;
  if (mode < FIRST_TYPE_BIT && size <= FILE_BYTES_MAX) {
    return firstFile(await buffer(response), size);
  }
  response.destroy();
  if (mode >= FIRST_TYPE_BIT) {
    return linkTarget && followsLink ? readContainerFile(container, linkTarget, false) : '';
  }
  throw new RuntimeError('refused', `the image's ${path} is larger than ${FILE_BYTES_MAX} bytes`);
}

const BLOCK_BYTES = 512;

function firstFile(tar: Buffer, size: number): string {
  // A PAX header, as for extended attributes, may come first.
  const paxBytes = tar.toString('latin1', 156, 157) === 'x' ? Number.parseInt(tar.toString('latin1', 124, 136), 8) : 0;
  const start = BLOCK_BYTES * (paxBytes === 0 ? 1 : 2 + Math.ceil(paxBytes / BLOCK_BYTES));
  return tar.toString('utf8', start, start + size);
}
