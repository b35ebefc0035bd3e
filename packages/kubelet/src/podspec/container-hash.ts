// A fingerprint of what cannot be changed in a running container: as upstream, its name and image.
import { fnv1a32, fnv1a64 } from '@wherry/formats';

interface Hashed {
  readonly name: string;
  readonly image?: string;
}

/** 64-bit FNV-1a in hexadecimal of the fields whose change means a new container. */
export function containerHash(container: Hashed): string {
  return fnv1a64(JSON.stringify({ name: container.name, image: container.image ?? '' }));
}

/**
 * The official kubelet hashes the bytes of a JSON object, as Go's package spew prints them.
 * Upstream: pkg/kubelet/container/helpers.go, HashContainer.
 */
export function officialContainerHash(container: Hashed): string {
  const bytes = new TextEncoder().encode(JSON.stringify({ image: container.image ?? '', name: container.name }));
  return fnv1a32(`([]uint8)[${bytes.join(' ')}]`).toString(16);
}

/** Whether a container with this hash was made from this spec, by either kubelet. */
export function isHashOf(hash: string | undefined, container: Hashed): boolean {
  return hash === containerHash(container) || hash === officialContainerHash(container);
}
