// Image volumes are pulled and mounted when the first container that uses one is about to start.
import type { BoundPod, Container } from '@wherry/api';
import type { ImageOutcome } from '../images/image-puller.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import type { PodEnvironment } from './pod-environment.ts';

export type ImageVolumesOutcome =
  { readonly kind: 'ready'; readonly volumes: HostVolumes } | Extract<ImageOutcome, { kind: 'failed' }>;

/**
 * Adds the image volumes that the container mounts to `others`. Once mounted, a volume stays the same for the pod's
 * life.
 * @throws RuntimeError when the engine cannot provide an image's files
 */
export async function withImageVolumes(
  pod: BoundPod,
  container: Container,
  others: HostVolumes,
  { volumes, puller }: Pick<PodEnvironment, 'volumes' | 'puller'>,
  signal: AbortSignal,
): Promise<ImageVolumesOutcome> {
  const mounted = new Set((container.volumeMounts ?? []).map(({ name }) => name));
  const all = new Map(others);
  for (const { name, image: source } of pod.spec?.volumes ?? []) {
    if (source === undefined || !mounted.has(name)) {
      continue;
    }
    const known = await volumes.image(pod, name);
    if (known !== undefined) {
      all.set(name, known);
      continue;
    }
    const request = { image: source.reference ?? '', pullPolicy: source.pullPolicy, container: undefined };
    const outcome = await puller.ensure(pod, request, signal);
    if (outcome.kind === 'failed') {
      return outcome;
    }
    all.set(name, await volumes.mountImage(pod, name, outcome.image));
  }
  return { kind: 'ready', volumes: all };
}
