// Warnings for a command that reaches another cluster than its user may think. The order of kubeconfigs is in kubeconfig.ts.
import { existsSync } from 'node:fs';
import type { Context } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import {
  type Fields,
  homeKubeconfig,
  type KubeconfigFile,
  listedKubeconfigs,
  localKubeconfig,
  mergeKubeconfigs,
  readKubeconfigFile,
  selectedContext,
} from './kubeconfig.ts';

type Place = Omit<Context, 'machine'>;

/** A command may connect several times. */
const warned = new WeakSet<Context['terminal']>();

function warnOnce({ terminal }: Place, text: string): void {
  if (!warned.has(terminal)) {
    warned.add(terminal);
    terminal.err(`Warning: ${text}`);
  }
}

/** Warns if $KUBECONFIG leads elsewhere than $WHERRY_CLUSTER, which it overrules. */
export function warnIfOverruled(context: Place, flags: ConnectionFlags): void {
  const named = context.environment['WHERRY_CLUSTER'];
  if (!named || flags.kubeconfig || flags.server || listedKubeconfigs(context).length === 0) {
    return;
  }
  const { file, pathOf } = mergeKubeconfigs(context, flags, true);
  if (isSameCluster(clusterIn(file, flags), readLocalCluster(context, named))) {
    return;
  }
  const path = pathOf('contexts', selectedContext(file, flags)?.name);
  warnOnce(context, `KUBECONFIG overrules WHERRY_CLUSTER=${named}: this command uses ${path}`);
}

/** For a command that is about to write. Warns if nothing but the lack of a local cluster has chosen ~/.kube/config. */
export function warnIfFallenBack(context: Place, flags: ConnectionFlags): void {
  const isChosen = flags.kubeconfig || flags.server || listedKubeconfigs(context).length > 0;
  if (isChosen || context.environment['WHERRY_CLUSTER']) {
    return;
  }
  const { file, firstPath } = mergeKubeconfigs(context, flags, true);
  const name = selectedContext(file, flags)?.name;
  if (firstPath === homeKubeconfig(context) && name !== undefined) {
    warnOnce(context, `there is no local cluster "default": this command uses the context "${name}" of ${firstPath}`);
  }
}

function clusterIn(file: KubeconfigFile, flags: ConnectionFlags): Fields | undefined {
  const name = flags.cluster || selectedContext(file, flags)?.context?.cluster;
  return file.clusters?.find((entry) => entry.name === name)?.cluster;
}

/** @returns undefined if it has no kubeconfig that this user can read, which must not fail a command that uses another */
function readLocalCluster(context: Place, name: string): Fields | undefined {
  const path = localKubeconfig(context, name);
  try {
    return existsSync(path) ? clusterIn(readKubeconfigFile(path), {}) : undefined;
  } catch (error) {
    if (error instanceof CommandError) {
      return undefined;
    }
    throw error;
  }
}

/** A cluster has several addresses. The copy of a cluster has the same CA, but another port. */
function isSameCluster(used: Fields | undefined, named: Fields | undefined): boolean {
  if (used === undefined || named === undefined) {
    return false;
  }
  const portOf = (cluster: Fields) => URL.parse(String(cluster['server']))?.port;
  const authority = 'certificate-authority-data';
  const hasSameAuthority = used[authority] !== undefined && used[authority] === named[authority];
  return used['server'] === named['server'] || (hasSameAuthority && portOf(used) === portOf(named));
}
