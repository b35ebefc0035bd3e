// Pins the images that pods use as volumes. Each gets a container that is never started: the engine refuses to remove
// an image that has a container, and a restarted kubelet finds the container by its labels.

import type { Readable } from 'node:stream';
import { createRequest } from '@wherry/images';
import type Docker from 'dockerode';
import type { HeldImage } from '../runtime.ts';
import { asRuntimeError, unlessStatus } from './errors.ts';
import { heldImageFilter, heldImageLabels, holderOf, type Ownership } from './labels.ts';

interface Held {
  readonly podUid: string;
  readonly imageId: string;
}

export class HeldImages {
  readonly #docker: Docker;
  readonly #owner: Ownership;
  /** The keys are container IDs. */
  readonly #held = new Map<string, Held>();

  constructor(docker: Docker, owner: Ownership) {
    this.#docker = docker;
    this.#owner = owner;
  }

  /** Ids of the images. */
  get ids(): readonly string[] {
    return [...this.#held.values()].map(({ imageId }) => imageId);
  }

  async recover(): Promise<void> {
    const filters = { label: [...heldImageFilter(this.#owner)] };
    const found = await this.#docker.listContainers({ all: true, filters });
    for (const { Id, Labels, ImageID } of found) {
      this.#held.set(Id, { podUid: holderOf(Labels), imageId: ImageID });
    }
  }

  async hold(podUid: string, volume: string, imageId: string): Promise<HeldImage> {
    try {
      const { GraphDriver: driver } = await this.#docker.getImage(imageId).inspect();
      const container = await this.#create(`wherry_image_${volume}_${podUid}`, podUid, imageId);
      return { layers: layersOf(driver), archive: async () => (await container.export()) as Readable };
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  /** Runs `use` with a temporary container of the image, to read files from it. */
  async withContainer<T>(
    podUid: string,
    imageId: string,
    use: (container: Docker.Container) => Promise<T>,
  ): Promise<T> {
    try {
      const container = await this.#create(`wherry_files_${podUid}`, podUid, imageId);
      try {
        return await use(container);
      } finally {
        await this.#remove(container.id);
        this.#held.delete(container.id);
      }
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  async #create(name: string, podUid: string, imageId: string): Promise<Docker.Container> {
    await this.#remove(name);
    const container = await this.#docker.createContainer(
      createRequest({
        name,
        Image: imageId,
        // A data-only image has no entrypoint, and the engine requires one.
        Entrypoint: ['/'],
        Labels: heldImageLabels(this.#owner, podUid),
        HostConfig: { NetworkMode: 'none', LogConfig: { Type: 'none', Config: {} } },
      }),
    );
    this.#held.set(container.id, { podUid, imageId });
    return container;
  }

  async release(podUid: string): Promise<void> {
    for (const [id, held] of this.#held) {
      if (held.podUid !== podUid) {
        continue;
      }
      await this.#remove(id);
      this.#held.delete(id);
    }
  }

  async #remove(id: string): Promise<void> {
    await this.#docker.getContainer(id).remove({ force: true, v: true }).catch(unlessStatus(404));
  }
}

/** Only the overlay2 driver reports layers. With the containerd image store Docker 29 omits the field. */
function layersOf(driver: Docker.ImageInspectInfo['GraphDriver'] | undefined): readonly string[] | undefined {
  const data: Readonly<Record<string, string>> = { ...driver?.Data };
  const { UpperDir: upper, LowerDir: lower = '' } = data;
  return upper === undefined ? undefined : [upper, ...lower.split(':').filter((folder) => folder !== '')];
}
