// Images of the engine, in either of its image stores.
import type { Clock } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { readProgress } from '@wherry/images';
import type Docker from 'dockerode';
import { type ImageFacts, type RegistryAuth, RuntimeError } from '../runtime.ts';
import { asRuntimeError, statusOf } from './errors.ts';

interface InspectedImage {
  readonly Id: string;
  readonly RepoTags?: readonly string[] | null | undefined;
  readonly RepoDigests?: readonly string[] | null | undefined;
  readonly Size: number;
}

function factsOf(image: InspectedImage, user: string): ImageFacts {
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

export async function findImage(docker: Docker, reference: string): Promise<ImageFacts | undefined> {
  try {
    const image = await docker.getImage(reference).inspect();
    return factsOf(image, image.Config?.User ?? '');
  } catch (error) {
    if (statusOf(error) === 404) return undefined;
    throw asRuntimeError(error, 'refused');
  }
}

/** With those that have no name: the containerd image store leaves none to an image whose tag has moved on. */
export async function listImages(docker: Docker): Promise<readonly ImageFacts[]> {
  const images = await docker.listImages();
  return images.map((image) => factsOf(image, ''));
}

/** Removes an image with all its names. @throws RuntimeError while a container has it */
export async function removeImage(docker: Docker, id: string): Promise<void> {
  const unlessGone = (error: unknown): undefined => {
    if (statusOf(error) !== 404) throw asRuntimeError(error, 'refused');
  };
  const names = (await findImage(docker, id))?.names ?? [];
  // By its id alone the engine removes an image of one tag and one repository, and else wants force.
  const repositories = new Set(names.map((name) => name.replace(/@.*$|:[^:/]*$/, '')));
  const tags = names.filter((name) => !name.includes('@'));
  const first = tags.length > 1 || repositories.size > 1 ? names.toReversed() : [];
  for (const name of [...first, id]) await docker.getImage(name).remove().catch(unlessGone);
}

/** A pull that stands still for so long is given up, as containerd does (image_pull_progress_timeout). */
const pullSilenceMsMax = 300_000;

/** Pulls to the end. @throws RuntimeError with the engine's words, also for a failure inside the progress stream */
export async function pull(
  { docker, clock }: { readonly docker: Docker; readonly clock: Clock },
  reference: string,
  auth: RegistryAuth | undefined,
  signal: AbortSignal,
): Promise<void> {
  const stalled = new AbortController();
  const watch = () => clock.setTimer(pullSilenceMsMax, () => stalled.abort());
  let timer = watch();
  const layers = new Map<string | undefined, string>();
  try {
    // The engine ends the pull when the request ends. dockerode sends `authconfig` as a header, and not in the URL.
    const abortSignal = AbortSignal.any([signal, stalled.signal]);
    const stream = await docker.pull(reference, { ...(auth !== undefined && { authconfig: auth }), abortSignal });
    await readProgress(stream, ({ id, status, progressDetail }) => {
      // The containerd image store repeats itself ten times a second.
      const state = `${status} ${progressDetail?.current}`;
      if (layers.get(id) === state) return;
      layers.set(id, state);
      timer.cancel();
      timer = watch();
    });
  } catch (error) {
    if (!stalled.signal.aborted) throw asRuntimeError(error, 'refused');
    throw new RuntimeError('timeout', `no progress for ${formatDuration(pullSilenceMsMax)}`, { cause: error });
  } finally {
    timer.cancel();
  }
}
