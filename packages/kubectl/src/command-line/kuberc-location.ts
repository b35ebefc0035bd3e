// Finds the file of the user's preferences. Upstream: k8s.io/kubectl/pkg/kuberc/kuberc.go, LoadKuberc.
import { CommandError } from '../errors/command-error.ts';
import type { Context } from './context.ts';

const FLAG = '--kuberc';

export interface KubercLocation {
  readonly path: string;
  /** The user has named the file, so it is an error if it cannot be read. */
  readonly isExplicit: boolean;
}

/** The flag applies to every command, and may stand anywhere before `--`. */
export function takeKubercFlag(words: readonly string[]): { words: readonly string[]; kubercFlag?: string } {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const at = words.slice(0, end).findIndex((word) => word === FLAG || word.startsWith(`${FLAG}=`));
  const word = words[at];
  if (word === undefined) {
    return { words };
  }
  if (word === FLAG) {
    return { words: words.toSpliced(at, 2), kubercFlag: words[at + 1] ?? '' };
  }
  return { words: words.toSpliced(at, 1), kubercFlag: word.slice(FLAG.length + 1) };
}

/**
 * @returns undefined if preferences are switched off
 * @throws CommandError if the flag has no value, or contradicts the environment
 */
export function locateKuberc({ environment, kubercFlag }: Context): KubercLocation | undefined {
  const { KUBERC, KUBECTL_KUBERC, HOME } = environment;
  if (kubercFlag === '') {
    throw new CommandError(`${FLAG} needs the path of a file`);
  }
  if (KUBERC === 'off' || KUBECTL_KUBERC?.toLowerCase() === 'false') {
    if (kubercFlag !== undefined) {
      throw new CommandError(`preferences are switched off by KUBERC or KUBECTL_KUBERC, so ${FLAG} cannot be used`);
    }
    return undefined;
  }
  const named = kubercFlag ?? KUBERC;
  if (named) {
    return { path: named, isExplicit: true };
  }
  return HOME ? { path: `${HOME}/.kube/kuberc`, isExplicit: false } : undefined;
}
