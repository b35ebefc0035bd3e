import { writeAtomically } from '@wherry/daemon';
import { withKubeconfigLocks } from '@wherry/kubectl';

/** Replaces a kubeconfig, under the lock that kubectl and other programs respect. */
export function replaceKubeconfig(path: string, text: string): Promise<void> {
  return withKubeconfigLocks([path], () => writeAtomically(path, text, 0o600));
}
