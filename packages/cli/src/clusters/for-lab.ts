// The kinds of cluster and the programs of this computer, as the lab and the console get them.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { readConnection } from '@wherry/client';
import { type ClusterLayout, type Context, clusterLayout, hasRecord, layoutAt, otherKind } from '@wherry/clusters/home';
import {
  type Clusters,
  defaultFlags,
  type Host,
  type LabContext,
  makesItsCluster,
  type RunFlags,
  type Visit,
} from '@wherry/clusters/lab';
import { withoutUndefined } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { allSteps, type Cluster, type ClusterKind, type Experiment, hasLimits, killsEngine } from '@wherry/lab';
import { commandLineFile, programFile } from '../bundles/programs.ts';
import { loadSimulation } from '../bundles/simulation.ts';
import { apiCluster } from '../connection/api-cluster.ts';
import { rejectDisplaced } from '../daemons/origin.ts';
import { requireOwnEngine } from '../engine/crash.ts';
import { parseOfficial } from '../official/outside-programs.ts';
import { requireCgroups } from '../processes/limit-faults.ts';
import { checkOfficialExperiment } from '../processes/official-faults.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import { chosenComponents, officialVersions } from '../state/official.ts';
import { readConfig, requireConfig, writeConfig } from '../state/stored-config.ts';
import { providerEvenIfDamaged, providerOf, targetOf } from './open.ts';
import { otherCluster } from './select.ts';

export function labContext(context: Context): LabContext {
  const { root } = context;
  const programs = {
    commandLineFile: commandLineFile(root),
    consolePage: () => programFile(root, 'console-page'),
    simulation: () => loadSimulation(root),
  };
  return { ...context, clusters, programs };
}

const clusters: Clusters = {
  kindOf,
  make,
  remove: (context, layout) => providerEvenIfDamaged({ context, name: layout.name, layout }).down(true),
  open,
  hostOf,
  openVisited,
  enter: (context, layout, command) => providerOf({ context, name: layout.name, layout }).enter(command),
  async tidyInside(context, layout) {
    if (hasRecord(layout, 'container')) {
      await providerOf({ context, name: layout.name, layout }).enter();
    }
  },

  extraFlagsOf: (layout) => readConfig(layout)?.extraFlags ?? {},
  recordExtraFlags: (layout, extraFlags) => writeConfig(layout, { ...requireConfig(layout), extraFlags }),

  requirePrograms(context, experiment, flags) {
    if (kindOf(context, flags) === 'processes') {
      const { official } =
        (flags.cluster !== undefined && readConfig(clusterLayout(context.home, flags.cluster))) || {};
      checkOfficialExperiment(context, experiment, chosenComponents(flags.official, official));
    }
  },
  requireComputer(context, { steps }, flags) {
    if (kindOf(context, flags) !== 'processes') {
      return;
    }
    if (hasLimits(steps)) {
      requireCgroups(context);
    }
    if (allSteps(steps).some((step) => step.kind === 'fault' && killsEngine(step.request))) {
      requireOwnEngine(context);
    }
  },
  // On machines it can name the proxy too, and `all` includes that and the kubelet.
  officialOf: ({ kubeadm, official }) =>
    kubeadm ? parseOfficial(official).map((program) => program.replace('kube-', '')) : chosenComponents(official),
  officialObstacle(experiment, official) {
    try {
      checkOfficialExperiment({ userId: 0, platform: 'linux' }, experiment, chosenComponents(official));
      return undefined;
    } catch (error) {
      if (!(error instanceof Failure)) {
        throw error;
      }
      return error.message;
    }
  },
  async officialVersions(context, flags) {
    const { findOfficialPrograms } = await import('../official/find-programs.ts');
    const official = await findOfficialPrograms(context, flags, undefined, {
      say: context.terminal.err,
      yes: flags.yes,
    });
    return official && officialVersions(official);
  },
};

function kindOf(context: Context, flags: RunFlags): ClusterKind {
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

async function hostOf(context: Context, flags: RunFlags): Promise<Host | undefined> {
  const { cluster, kubeconfig, ownCluster } = flags;
  if (makesItsCluster(flags) || ownCluster) {
    return undefined;
  }
  if (kubeconfig !== undefined) {
    return { name: `the cluster of ${kubeconfig}`, kubeconfig: resolve(kubeconfig), flag: '--kubeconfig' };
  }
  if (cluster === undefined) {
    const other = await open(context, flags, '');
    return { name: `cluster "${other.name}"`, kubeconfig: other.kubeconfig ?? '', flag: other.flag ?? '' };
  }
  const layout = clusterLayout(context.home, cluster);
  rejectDisplaced(layout);
  if (!existsSync(layout.kubeconfig)) {
    // This call reports that there is no such cluster.
    requireConfig(layout);
  }
  const own = kindOf(context, flags) === 'processes' ? { own: { layout, size: readConfig(layout) } } : {};
  return { name: `cluster "${cluster}"`, kubeconfig: layout.kubeconfig, flag: '--cluster', ...own };
}

async function open(context: Context, flags: Omit<RunFlags, 'profile'>, folder: string): Promise<Cluster> {
  if (flags.kubeconfig !== undefined) {
    const kubeconfig = resolve(flags.kubeconfig);
    // The kubeconfig is read once, because the user may choose another context during the run.
    const connection = readConnection(kubeconfig);
    return apiCluster(context, { name: kubeconfig, folder, kubeconfig, connection: () => connection });
  }
  return (await otherCluster(context, flags)) ?? providerOf(targetOf(context, flags.cluster ?? '')).cluster();
}

async function make(
  context: Context,
  layout: ClusterLayout,
  { cluster, steps }: Experiment,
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
    // Without root, a cluster with nodes runs inside a container, which has cgroups of its own.
    if (cluster.nodes === 0 && hasLimits(steps)) {
      requireCgroups(context);
    }
    await (await import('./for-experiment.ts')).upForExperiment(quiet, layout, wanted);
  }
}

async function openVisited(context: Context, { folder, flag }: Visit): Promise<Cluster | undefined> {
  const layout = layoutAt(folder);
  if (hasRecord(layout, 'cluster')) {
    return (await import('../processes/process-cluster.ts')).processCluster(context, layout);
  }
  const [, key, value] = /^--(\w+)=(.+)$/s.exec(flag ?? '') ?? [];
  if (key === undefined || value === undefined) {
    return undefined;
  }
  if (key !== 'name') {
    return otherCluster(context, { [key]: value });
  }
  const target = targetOf(context, value);
  const exists = hasRecord(target.layout, 'machines') || hasRecord(target.layout, 'compose');
  return exists ? providerOf(target).cluster() : undefined;
}
