// A fingerprint of what cannot be changed in a running container: as upstream, its name and image.
import { fnv1a64 } from '@wherry/formats';

/** 64-bit FNV-1a in hexadecimal of the fields whose change means a new container. */
export function containerHash(container: { readonly name: string; readonly image?: string }): string {
  return fnv1a64(JSON.stringify({ name: container.name, image: container.image ?? '' }));
}
