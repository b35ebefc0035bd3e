// Lists, pulls and removes images, with either of the engine's image stores.

import type { Clock } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { readProgress } from '@wherry/images';
import type Docker from 'dockerode';
import { type ImageInfo, type RegistryAuth, RuntimeError } from '../runtime.ts';
import { asRuntimeError, unlessStatus } from './errors.ts';

interface InspectedImage {
  readonly Id: string;
  readonly RepoTags?: readonly string[] | null | undefined;
  readonly RepoDigests?: readonly string[] | null | undefined;
  readonly Size: number;
}

function toImageInfo(image: InspectedImage, user: string): ImageInfo {
  const digests = (image.RepoDigests ?? []).filter((digest) => !digest.startsWith('<none>'));
  const tags = (image.RepoTags ?? []).filter((tag) => tag !== '<none>:<none>');
  return {
    id: image.Id,
    reference: digests[0] ?? image.Id,
    // The containerd image store lists an image that was pulled by digest among the tags as well.
    names: [...new Set([...digests, ...tags])],
    sizeBytes: image.Size,
    user,
  };
}

export async function findImage(docker: Docker, reference: string): Promise<ImageInfo | undefined> {
  const image = await docker.getImage(reference).inspect().catch(unlessStatus(404));
  return image && toImageInfo(image, image.Config?.User ?? '');
}

/** Includes unnamed images: the containerd image store leaves an image without a name when its tag moves on. */
export async function listImages(docker: Docker): Promise<readonly ImageInfo[]> {
  const images = await docker.listImages();
  return images.map((image) => toImageInfo(image, ''));
}

/**
 * Removes an image with all its names.
 * @throws RuntimeError while a container uses it
 */
export async function removeImage(docker: Docker, id: string): Promise<void> {
  const names = (await findImage(docker, id))?.names ?? [];
  // Without `force`, the engine removes by ID only an image with one tag in one repository, so the names are removed
  // first.
  const repositories = new Set(names.map((name) => name.replace(/@.*$|:[^:/]*$/, '')));
  const tags = names.filter((name) => !name.includes('@'));
  const first = tags.length > 1 || repositories.size > 1 ? names.toReversed() : [];
  for (const name of [...first, id]) {
    await docker.getImage(name).remove().catch(unlessStatus(404));
  }
}

/** A pull without progress is cancelled after this time, like containerd's image_pull_progress_timeout. */
const PULL_SILENCE_MS_MAX = 300_000;

/** @throws RuntimeError with the engine's message, also for a failure inside the progress stream */
export async function pull(
  { docker, clock }: { readonly docker: Docker; readonly clock: Clock },
  reference: string,
  auth: RegistryAuth | undefined,
  signal: AbortSignal,
): Promise<void> {
  const stalled = new AbortController();
  const armTimeout = () => clock.setTimer(PULL_SILENCE_MS_MAX, () => stalled.abort());
  let timer = armTimeout();
  const layers = new Map<string | undefined, string>();
  try {
    // The engine ends the pull when the request ends. dockerode sends `authconfig` as a header, and not in the URL.
    const abortSignal = AbortSignal.any([signal, stalled.signal]);
    const stream = await docker.pull(reference, { ...(auth !== undefined && { authconfig: auth }), abortSignal });
    await readProgress(stream, ({ id, status, progressDetail }) => {
      // The containerd image store repeats an unchanged status ten times a second.
      const state = `${status} ${progressDetail?.current}`;
      if (layers.get(id) === state) {
        return;
      }
      layers.set(id, state);
      timer.cancel();
      timer = armTimeout();
    });
  } catch (error) {
    if (!stalled.signal.aborted) {
      throw asRuntimeError(error, 'refused');
    }
    throw new RuntimeError('timeout', `no progress for ${formatDuration(PULL_SILENCE_MS_MAX)}`, { cause: error });
  } finally {
    timer.cancel();
  }
}
