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

const fileBytesMax = 4 << 20;
/** Beyond this the least recently used image is dropped from the cache. */
const cachedImagesMax = 32;

export class ImageAccountsCache {
  readonly #images: HeldImages;
  readonly #byImage = new Map<string, Promise<ImageAccounts>>();

  constructor(images: HeldImages) {
    this.#images = images;
  }

  /** @param podUid the pod whose cleanup removes the temporary container if the kubelet dies meanwhile */
  of(imageId: string, podUid: string): Promise<ImageAccounts> {
    const accounts = this.#byImage.get(imageId) ?? this.#read(imageId, podUid);
    setNewest(this.#byImage, imageId, accounts, cachedImagesMax);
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

const firstTypeBit = 2 ** 24;

/** Empty if there is no such regular file. */
async function readContainerFile(container: Docker.Container, path: string, followsLink = true): Promise<string> {
  const response = (await container.getArchive({ path }).catch(unlessNotFound)) as IncomingMessage | undefined;
  if (response === undefined) return '';
  const header = String(response.headers['x-docker-container-path-stat']);
  const { size, mode, linkTarget } = JSON.parse(Buffer.from(header, 'base64').toString()) as PathStat;
  if (mode < firstTypeBit && size <= fileBytesMax) return firstFile(await buffer(response), size);
  response.destroy();
  if (mode >= firstTypeBit) return linkTarget && followsLink ? readContainerFile(container, linkTarget, false) : '';
  throw new RuntimeError('refused', `the image's ${path} is larger than ${fileBytesMax} bytes`);
}

const blockBytes = 512;

function firstFile(tar: Buffer, size: number): string {
  // A PAX header, as for extended attributes, may come first.
  const paxBytes = tar.toString('latin1', 156, 157) === 'x' ? Number.parseInt(tar.toString('latin1', 124, 136), 8) : 0;
  const start = blockBytes * (paxBytes === 0 ? 1 : 2 + Math.ceil(paxBytes / blockBytes));
  return tar.toString('utf8', start, start + size);
}
