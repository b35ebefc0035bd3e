// The commands that `up` suggests. Typed in the same shell, they must reach the cluster that it has started.

import { type Context, shellWord } from '@wherry/clusters/home';
import { commandFor, DEFAULT_CLUSTER, type NamedCluster } from '@wherry/presets';

/**
 * The line for a command that finds its cluster in a kubeconfig.
 * @param kubeconfig the cluster's, as the user can read it
 * @param wherry what the user types to run Wherry
 */
export function objectCommand(
  { environment }: Pick<Context, 'environment'>,
  cluster: NamedCluster,
  kubeconfig: string,
  wherry: string,
  words: string,
): string {
  const { KUBECONFIG: listed, WHERRY_CLUSTER: named, SUDO_UID: caller } = environment;
  const isOtherListed = Boolean(listed) && listed !== kubeconfig;
  const isOtherNamed = cluster.name === DEFAULT_CLUSTER.name && Boolean(named) && named !== cluster.name;
  // sudo hides the variables of the user's shell.
  if (isOtherListed || isOtherNamed || caller !== undefined) {
    return `${wherry} ${words} --kubeconfig ${shellWord(kubeconfig)}`;
  }
  return commandFor(cluster, words, wherry);
}

/**
 * The command names the file by a flag, since an exported KUBECONFIG would contradict the name of every later cluster.
 */
export const kubectlCommand = (kubeconfig: string): string =>
  `kubectl --kubeconfig ${shellWord(kubeconfig)} get pods -A`;
