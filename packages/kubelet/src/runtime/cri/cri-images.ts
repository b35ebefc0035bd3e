// The images of a CRI runtime. Upstream: pkg/kubelet/kuberuntime/kuberuntime_image.go.
import { SANDBOX_IMAGE_REFERENCE } from '@wherry/images';
import { type HeldImage, type ImageInfo, type RegistryAuth, RuntimeError } from '../runtime.ts';
import type { CriClient } from './cri-client.ts';
import type { Image } from './messages.ts';

/** The CRI reports no progress, so only the runtime can end a stalled pull. CRI-O needs `pull_progress_timeout` for that. */
const PULL_MS_MAX = 24 * 3_600_000;

function toImageInfo({ id, tags, digests, size, uid, userName }: Image): ImageInfo {
  const user = uid === null ? userName : String(uid.value);
  return { id, reference: digests[0] ?? id, names: [...digests, ...tags], sizeBytes: size, user };
}

export class CriImages {
  protected readonly client: CriClient;
  /** The IDs of the pinned images as of the last list. Older runtimes do not mark their sandbox image. */
  pinnedImages: readonly string[] = [];

  constructor(client: CriClient) {
    this.client = client;
  }

  async image(reference: string): Promise<ImageInfo | undefined> {
    const { image } = await this.client.call('ImageStatus', { image: { image: reference } });
    return image === null ? undefined : toImageInfo(image);
  }

  async images(): Promise<readonly ImageInfo[]> {
    const { items } = await this.client.call('ListImages');
    const isSandbox = (tag: string) => tag === `docker.io/${SANDBOX_IMAGE_REFERENCE}` || tag.includes('k8s.io/pause:');
    this.pinnedImages = items.filter(({ pinned, tags }) => pinned || tags.some(isSandbox)).map(({ id }) => id);
    return items.map(toImageInfo);
  }

  async pullImage(reference: string, auth: RegistryAuth | undefined, signal: AbortSignal): Promise<void> {
    await this.client.call('PullImage', { image: { image: reference }, auth }, PULL_MS_MAX, signal);
  }

  async removeImage(id: string): Promise<void> {
    // CRI removes an image even if it is in use. CRI-O's `image_ref` is a digest, and containerd 1.6 has no `image_id`.
    const { items } = await this.client.call('ListContainers');
    const user = items.find(({ imageId, imageRef }) => (imageId || imageRef) === id);
    if (user !== undefined) {
      throw new RuntimeError('refused', `container ${user.id} uses image ${id}`);
    }
    await this.client.call('RemoveImage', { image: { image: id } });
  }

  holdImage(_podUid: string, volume: string): Promise<HeldImage> {
    return Promise.reject(
      new RuntimeError('refused', `cannot mount image volume "${volume}": not supported on a CRI runtime`),
    );
  }

  releaseImages(): Promise<void> {
    return Promise.resolve();
  }
}
