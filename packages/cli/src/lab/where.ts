// The flags of `wherry lab run`, which cluster they mean, and whether an experiment can run there.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { readConnection } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { type Cluster, type ClusterKind, type Experiment, refusalOn } from '@wherry/lab';
import type { FailureChanges } from '@wherry/presets';
import { providerEvenIfDamaged, providerOf, targetOf } from '../clusters/open.ts';
import { type OtherClusterFlags, otherCluster, otherClusterWords, otherKind } from '../clusters/select.ts';
import { apiCluster } from '../connection/api-cluster.ts';
import type { Context } from '../context/context.ts';
import { rejectDisplaced } from '../daemons/origin.ts';
import { parseOfficial } from '../official/outside-programs.ts';
import { checkOfficialExperiment } from '../processes/official-faults.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { chosenComponents, type OfficialFlags } from '../state/official.ts';
import { readConfig, requireConfig } from '../state/stored-config.ts';
import type { Host } from './guest/consent.ts';
import { defaultFlags } from './measured.ts';

export interface RunFlags extends OfficialFlags, FailureChanges, OtherClusterFlags {
  readonly yes?: true;
  readonly profile: 'upstream' | 'fast';
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly seeds?: string;
  readonly find?: string;
  readonly parallel?: string;
  readonly simulate?: true;
  readonly kubeadm?: true;
  readonly cluster?: string;
  readonly kubeconfig?: string;
  readonly keep?: true;
  readonly bug?: readonly string[];
  readonly output?: 'json' | 'csv';
  readonly verbose?: true;
  /** Set inside a container: the cluster of --cluster was created for this run. */
  readonly ownCluster?: true;
}

export function kindOf(context: Context, flags: RunFlags): ClusterKind {
  if (flags.cluster !== undefined) {
    return providerEvenIfDamaged(targetOf(context, flags.cluster)).kind;
  }
  if (flags.kubeconfig !== undefined) {
    return 'api';
  }
  if (flags.simulate) {
    return 'simulation';
  }
  return flags.kubeadm ? 'machines' : (otherKind(flags) ?? 'processes');
}

/** `--compose` makes a cluster, and `--compose=PROJECT` names a running one. */
export function makesItsCluster(flags: RunFlags): boolean {
  const isNamed = flags.cluster !== undefined || flags.kubeconfig !== undefined;
  return !isNamed && (otherKind(flags) === undefined || flags.compose === true);
}

/** What --official names. On machines it can name the proxy too, and `all` includes that and the kubelet. */
export function officialComponentsOf({ kubeadm, official }: RunFlags): readonly string[] {
  return kubeadm ? parseOfficial(official).map((program) => program.replace('kube-', '')) : chosenComponents(official);
}

/** The flags that choose the same cluster, or kind of cluster, again. */
export function clusterWords(flags: RunFlags): readonly string[] {
  const option = (flag: string, value: string | undefined) => (value === undefined ? [] : [flag, value]);
  return [
    ...(flags.simulate ? ['--simulate'] : []),
    ...(flags.kubeadm ? ['--kubeadm'] : []),
    ...otherClusterWords(flags),
    ...option('--cluster', flags.cluster),
    ...option('--kubeconfig', flags.kubeconfig),
  ];
}

/** @throws Failure that says why not, and where it can run */
export function requireRunnable(context: Context, experiment: Experiment, flags: RunFlags, suffix = ''): void {
  const kind = kindOf(context, flags);
  const refusal = refusalOn(kind, experiment);
  if (refusal !== undefined) {
    throw new Failure(refusal.replace('.\n', `${suffix}.\n`));
  }
  if (kind === 'processes') {
    const { official } = (flags.cluster !== undefined && readConfig(clusterLayout(context.home, flags.cluster))) || {};
    checkOfficialExperiment(context, experiment, chosenComponents(flags.official, official));
  }
}

/** The running cluster on which a run is a guest; undefined if it has one of its own. */
export async function hostOf(context: Context, flags: RunFlags): Promise<Host | undefined> {
  const { cluster, kubeconfig, ownCluster } = flags;
  if (makesItsCluster(flags) || ownCluster) {
    return undefined;
  }
  if (kubeconfig !== undefined) {
    return { name: `the cluster of ${kubeconfig}`, kubeconfig: resolve(kubeconfig), flag: '--kubeconfig' };
  }
  if (cluster === undefined) {
    const other = await namedCluster(context, flags, '');
    return { name: `cluster "${other.name}"`, kubeconfig: other.kubeconfig ?? '', flag: other.flag ?? '' };
  }
  const layout = clusterLayout(context.home, cluster);
  rejectDisplaced(layout);
  if (!existsSync(layout.kubeconfig)) {
    // It says that there is no such cluster.
    requireConfig(layout);
  }
  return { name: `cluster "${cluster}"`, kubeconfig: layout.kubeconfig, flag: '--cluster' };
}

/**
 * The running cluster that the flags name.
 * @param folder for the files of a run on a cluster that has no folder
 */
export async function namedCluster(context: Context, flags: RunFlags, folder: string): Promise<Cluster> {
  if (flags.kubeconfig !== undefined) {
    const kubeconfig = resolve(flags.kubeconfig);
    // It is read once, because the user may choose another context during the run.
    const connection = readConnection(kubeconfig);
    return apiCluster(context, { name: kubeconfig, folder, kubeconfig, connection: () => connection });
  }
  return (await otherCluster(context, flags)) ?? providerOf(targetOf(context, flags.cluster ?? '')).cluster();
}

/** Starts a cluster of the experiment's shape in an empty folder. */
export async function makeCluster(
  context: Context,
  layout: ClusterLayout,
  { cluster }: Experiment,
  flags: RunFlags,
): Promise<void> {
  const { profile, bug: bugs = [], official, officialDir, yes } = flags;
  const kubeletArg = cluster.kubeletArg?.filter((flag) => !defaultFlags.includes(flag));
  const shape = { ...cluster, ...withoutUndefined({ kubeletArg }) };
  const wanted: WantedCluster = { shape, profile, bugs, ...withoutUndefined({ official, officialDir, yes }) };
  // The run has no use for the advice that `up` prints.
  const quiet: Context = { ...context, terminal: { ...context.terminal, out: () => undefined } };
  if (flags.compose) {
    await (await import('../compose/made/for-experiment.ts')).upForExperiment(quiet, layout, wanted);
  } else if (flags.kubeadm) {
    await (await import('../machines/for-experiment.ts')).upForExperiment(quiet, layout, wanted);
  } else {
    await (await import('../clusters/for-experiment.ts')).upForExperiment(quiet, layout, wanted);
  }
}
