import { delimiter } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { withKubeconfigLocks } from '@wherry/kubectl';
import { shellWord } from '../host/shell-quote.ts';

/** Replaces a kubeconfig, under the lock that kubectl and other programs respect. */
export function replaceKubeconfig(path: string, text: string): Promise<void> {
  return withKubeconfigLocks([path], () => writeAtomically(path, text, 0o600));
}

/** The line for a shell that makes clients use this kubeconfig. */
export function exportKubeconfig(path: string): string {
  const line = `export KUBECONFIG=${shellWord(path)}`;
  return path.includes(delimiter)
    ? `${line}    # kubectl splits that at the colon: give it --kubeconfig instead`
    : line;
}
