import { existsSync, realpathSync } from 'node:fs';
import { keepCopy, readTextIfExists, writeAtomically } from '@wherry/daemon';
import { withKubeconfigLocks } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { Say } from '../host/generated-file.ts';
import { hasIdentity, isGenerated, mergeKubeconfig } from '../host/merge-kubeconfig.ts';

/** Replaces the kubeconfig of a daemon, under the lock that kubectl and other programs respect. */
export function replaceKubeconfig(path: string, text: string): Promise<void> {
  return withKubeconfigLocks([path], () => writeAtomically(path, text, 0o600));
}

/** Renews the generated entries in a kubeconfig for people, under the same lock. What they have added stays, and so does a link. */
export async function updateKubeconfig(path: string, generated: string, say: Say): Promise<void> {
  const before = (await readTextIfExists(path)) ?? '';
  if (mergeKubeconfig(before, generated) === before) {
    return;
  }
  await withKubeconfigLocks([path], async () => {
    const merged = mergeKubeconfig((await readTextIfExists(path)) ?? '', generated);
    if (merged === undefined) {
      say(`${path} cannot be read as a kubeconfig, so it is kept as ${await keepCopy(path)}`);
    }
    await writeAtomically(existsSync(path) ? realpathSync(path) : path, merged ?? generated, 0o600);
  });
}

/**
 * Writes a kubeconfig at a path of the user's choice. It may be handed on, so it never gets the credentials of two identities.
 * @throws Failure if the file holds something of the user's, and is not this identity's kubeconfig
 */
export async function exportKubeconfig(path: string, generated: string, say: Say): Promise<void> {
  const existing = (await readTextIfExists(path)) ?? '';
  if (!isGenerated(existing) && !hasIdentity(existing, generated)) {
    throw new Failure(
      `Cannot replace ${path}, which holds more than wherry has written: remove it, or name another file`,
    );
  }
  await updateKubeconfig(path, generated, say);
}
