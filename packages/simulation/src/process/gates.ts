import { readFeatureGates } from '@wherry/daemon';
import type { GatedComponent, Gates } from '@wherry/formats';

const FLAG = '--feature-gates=';

/** The keys are the kinds of daemons. The store reads etcd's gates itself. */
const components: Readonly<Record<string, GatedComponent>> = {
  apiserver: 'kube-apiserver',
  'controller-manager': 'kube-controller-manager',
  scheduler: 'kube-scheduler',
  kubelet: 'kubelet',
  proxy: 'kube-proxy',
};

/**
 * Takes `--feature-gates` from a daemon's arguments, as the command line of a real daemon does.
 * @throws Error for a gate that the daemon would refuse
 */
export function takeGates(
  kind: string,
  args: readonly string[],
): { readonly rest: readonly string[]; readonly gates?: Gates; readonly warnings?: readonly string[] } {
  const component = components[kind];
  const items = args.filter((arg) => arg.startsWith(FLAG)).flatMap((arg) => arg.slice(FLAG.length).split(','));
  if (component === undefined || items.length === 0) {
    return { rest: args };
  }
  const { gates, warnings, problems } = readFeatureGates(component, items);
  if (problems.length > 0) {
    throw new Error(problems.join('; '));
  }
  return { rest: args.filter((arg) => !arg.startsWith(FLAG)), gates, warnings };
}
