// Volumes whose files are an image's: brought to the node when the first container that mounts one is about to start.
import type { Container, Pod } from '@wherry/api';
import type { ImageOutcome } from '../images/image-puller.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import type { PodEnvironment } from './pod-environment.ts';

export type ImageVolumesOutcome =
  | { readonly kind: 'ready'; readonly volumes: HostVolumes }
  | Extract<ImageOutcome, { kind: 'failed' }>;

/**
 * The pod's volumes with those images that the container mounts. What the pod has once stays the same for its life.
 * @throws RuntimeError when the engine cannot show an image's files
 */
export async function withImageVolumes(
  pod: Pod,
  container: Container,
  others: HostVolumes,
  { volumes, puller }: Pick<PodEnvironment, 'volumes' | 'puller'>,
  signal: AbortSignal,
): Promise<ImageVolumesOutcome> {
  const mounted = new Set((container.volumeMounts ?? []).map(({ name }) => name));
  const all = new Map(others);
  for (const { name, image: source } of pod.spec?.volumes ?? []) {
    if (source === undefined || !mounted.has(name)) continue;
    const known = await volumes.image(pod, name);
    if (known !== undefined) {
      all.set(name, known);
      continue;
    }
    const wish = { image: source.reference ?? '', pullPolicy: source.pullPolicy, container: undefined };
    const outcome = await puller.ensure(pod, wish, signal);
    if (outcome.kind === 'failed') return outcome;
    all.set(name, await volumes.mountImage(pod, name, outcome.image));
  }
  return { kind: 'ready', volumes: all };
}
