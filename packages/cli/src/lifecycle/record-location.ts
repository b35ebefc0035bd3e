import { type ClusterLayout, hasAnyRecord, writeLocation } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';

/** Writes location.json if the folder holds a cluster. A failure is only reported: `down` must work on a full disk. */
export async function recordLocation(layout: ClusterLayout, progress: Progress): Promise<void> {
  if (!hasAnyRecord(layout)) {
    return;
  }
  await writeLocation(layout.folder).catch((error: unknown) =>
    progress.note(`cannot record where this folder is, so a copy may be taken for it: ${describeError(error)}`),
  );
}
