// The checksum of upstream's checkpoints: FNV-1a of a Go value as the package spew prints it with `%#v`.
// Upstream: pkg/kubelet/checkpointmanager/checksum/checksum.go.
import { fnv1a32 } from '@wherry/formats';

export const CORRUPT_CHECKPOINT = 'checkpoint is corrupted';

/** @param printed such as `(string)text` */
export function checksumOf(printed: string): number {
  const bytes = Array.from(new TextEncoder().encode(printed), (byte) => String.fromCharCode(byte));
  return fnv1a32(bytes.join(''));
}
