// The one rule for the cluster that a command means. docs/use/which-cluster.md states it.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { didYouMean } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { listedKubeconfigs, mergeKubeconfigs, selectedContext } from './kubeconfig.ts';
import {
  clusterReachedBy,
  hasLocalCluster,
  isSameFile,
  leadsElsewhere,
  localClusters,
  localKubeconfig,
  ownerOf,
} from './local-clusters.ts';

/**
 * What a command does with its cluster: it sends requests to the `api`, works on the kubeconfig `files` themselves,
 * works on the `daemons` of a local cluster, or begins or ends its `life`. The last two take `--name`.
 */
export type ClusterUse = 'api' | 'files' | 'daemons' | 'life';

export interface ChosenCluster {
  /** The commands that take `--name` use this name. The cluster need not exist. */
  readonly name: string;
  /** The other commands use these kubeconfigs. There is at least one. */
  readonly kubeconfigs: readonly string[];
}

type Place = Pick<Context, 'home' | 'environment' | 'checkClusterFormat'>;

const DEFAULT = 'default';

/**
 * The cluster of a command that has no `--name`.
 * @throws CommandError if two clusters could be meant, or if the command needs a kubeconfig and has none
 */
export function chooseCluster(context: Place, flags: ConnectionFlags, use: ClusterUse): ChosenCluster {
  const expected = namedCluster(context) ?? DEFAULT;
  if (flags.kubeconfig) {
    return { name: expected, kubeconfigs: [flags.kubeconfig] };
  }
  // The --cluster and --server of `config` are values to store.
  const isNamedByFlag = use === 'api' && Boolean(flags.context || flags.cluster || flags.server);
  const needsFile = use === 'api' && flags.server === undefined;
  const listed = listedKubeconfigs(context);
  if (listed.length === 0) {
    if (use === 'api' || use === 'files') {
      checkLocalKubeconfig(context, expected, needsFile || use === 'files');
    }
    if (use === 'api' && !isNamedByFlag) {
      rejectOtherContext(context, expected);
    }
    return { name: expected, kubeconfigs: [localKubeconfig(context.home, expected)] };
  }
  const existing = listed.filter((path) => existsSync(path));
  if (existing.length === 0 && needsFile) {
    throw new CommandError(`KUBECONFIG names ${listed.join(', ')}, which does not exist`);
  }
  const name = isNamedByFlag ? expected : agreedCluster(context, listed, use);
  return { name, kubeconfigs: existing.length > 0 ? existing : listed.slice(-1) };
}

const namedCluster = ({ environment }: Place): string | undefined => environment['WHERRY_CLUSTER'] || undefined;

const homeKubeconfig = ({ environment }: Place): string => join(environment['HOME'] ?? '/', '.kube', 'config');

function checkLocalKubeconfig(context: Place, name: string, needsFile: boolean): void {
  const path = localKubeconfig(context.home, name);
  context.checkClusterFormat(join(context.home, name));
  if (existsSync(path)) {
    return;
  }
  if (namedCluster(context) !== undefined) {
    const advice = didYouMean(name, localClusters(context.home)) ?? `: ${path}`;
    throw new CommandError(`WHERRY_CLUSTER names the cluster "${name}", which does not exist${advice}`);
  }
  if (needsFile) {
    throw noCluster(context);
  }
}

function noCluster(context: Place): CommandError {
  const example = existsSync(homeKubeconfig(context)) ? ', as in --kubeconfig ~/.kube/config' : '';
  return new CommandError(
    `No cluster is configured: start one with "wherry up", or name one with WHERRY_CLUSTER or --kubeconfig${example}`,
  );
}

function rejectOtherContext({ home }: Place, name: string): void {
  if (leadsElsewhere(home, name)) {
    throw new CommandError(
      `The current context of ${localKubeconfig(home, name)} does not lead to the cluster "${name}".\n` +
        `Choose one with --context, or go back with "wherry config use-context wherry-${name}".`,
    );
  }
}

/** The local cluster of a command while $KUBECONFIG is set; `default` if that does not exist and the variable leads to none. */
function agreedCluster(context: Place, listed: readonly string[], use: ClusterUse): string {
  const { home } = context;
  const named = namedCluster(context);
  const expected = named ?? DEFAULT;
  // `config use-context` must be able to lead a list of files back to a local cluster.
  const owner = use === 'files' ? ownerOf(home, listed, expected) : undefined;
  const reached = owner ?? clusterReachedBy(home, listed, expected);
  if (reached === expected) {
    return expected;
  }
  // A variable that was exported for kubectl must not choose what `down --delete` removes.
  if (named === undefined && reached !== undefined && use !== 'life') {
    return reached;
  }
  if (named !== undefined || reached !== undefined || hasLocalCluster(home, DEFAULT)) {
    throw twoClusters(context, listed, reached, use);
  }
  if (use === 'api' || use === 'files') {
    rejectHomeKubeconfig(context, listed, use);
  }
  return DEFAULT;
}

/** Many shells export it, so the variable does not show that the user means it. */
function rejectHomeKubeconfig(context: Place, listed: readonly string[], use: 'api' | 'files'): void {
  const usual = homeKubeconfig(context);
  if (!listed.some((path) => isSameFile(path, usual))) {
    return;
  }
  const { file, pathOf } = mergeKubeconfigs(listed, true);
  if (use === 'files' || isSameFile(pathOf('clusters', selectedContext(file, {})?.context?.cluster), usual)) {
    throw new CommandError(
      'KUBECONFIG leads to ~/.kube/config, which wherry uses only when a flag names it.\n' +
        'Give --kubeconfig ~/.kube/config, or run "unset KUBECONFIG" and start a cluster with "wherry up".',
    );
  }
}

function twoClusters(
  context: Place,
  listed: readonly string[],
  reached: string | undefined,
  use: ClusterUse,
): CommandError {
  const named = namedCluster(context);
  const expected = named ?? DEFAULT;
  const takesName = use === 'daemons' || use === 'life';
  const flagFor = (name: string): string =>
    takesName ? `--name ${name}` : `--kubeconfig ${localKubeconfig(context.home, name)}`;
  const source = named === undefined ? `the cluster "${DEFAULT}"` : `"${named}", which WHERRY_CLUSTER names`;
  const other = reached === undefined ? "none of this computer's clusters" : `"${reached}"`;
  let otherAdvice = 'this command works only on the clusters of this computer';
  if (reached !== undefined) {
    otherAdvice = `give ${flagFor(reached)}`;
  } else if (!takesName) {
    otherAdvice = listed.length === 1 ? 'give --kubeconfig "$KUBECONFIG"' : 'give --kubeconfig with one of its files';
  }
  return new CommandError(
    [
      `Two clusters could be meant: ${source}, and that of KUBECONFIG=${context.environment['KUBECONFIG']}, which is ${other}.`,
      `For "${expected}": run "unset KUBECONFIG", or give ${flagFor(expected)}`,
      `For the other: ${otherAdvice}`,
    ].join('\n'),
  );
}
