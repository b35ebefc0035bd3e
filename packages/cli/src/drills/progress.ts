import { type ClusterLayout, type Context, hasRecord, unlessDamaged } from '@wherry/clusters/home';
import { hasShape, type Shape } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Drill } from '@wherry/lab';
import { typedCommand } from '../bundles/invocation.ts';
import { challengeCluster, type Progress, readProgress, writeProgress } from '../challenges/progress.ts';
import { rejectCopiedFolder } from '../machines/down.ts';
import { MachineCluster } from '../machines/machine-cluster.ts';
import { loadDrill } from './catalog.ts';
import type { Observation } from './scripts.ts';
import type { Fingerprints } from './shop.ts';

/** challenge.json during a drill. Its `name` is what the student typed, so a message with it tells nothing of `random`. */
export interface DrillProgress extends Progress {
  /** The name of a built-in drill, or the absolute path of a file. */
  readonly source: string;
  readonly seed: number;
  readonly hasGivenUp: boolean;
  /** The student's last `--official`, which an upgrade's cluster does not have and the drill after it gets again. */
  readonly official?: string;
  /** The shop's data before the fault. */
  readonly objects: Fingerprints;
  /** There is one observation for each sign of the drill. */
  readonly observations: readonly Observation[];
}

export interface StartedDrill {
  readonly drill: Drill;
  readonly cluster: MachineCluster;
  readonly progress: DrillProgress;
}

const drillShape: Shape = { source: 'string', seed: 'float', objects: {}, observations: [{ output: 'string' }] };

/** @returns undefined for a challenge on hollow nodes, and for a damaged file */
export function readDrillProgress(layout: ClusterLayout): DrillProgress | undefined {
  const progress = unlessDamaged(() => readProgress(layout));
  return hasShape(progress, drillShape) ? (progress as DrillProgress) : undefined;
}

export const writeDrillProgress: (layout: ClusterLayout, progress: DrillProgress) => Promise<void> = writeProgress;

/** The cluster of the challenge that was started last, if that is a drill. */
export function drillCluster(context: Context): ClusterLayout | undefined {
  const layout = challengeCluster(context);
  if (layout === undefined) {
    return undefined;
  }
  return hasRecord(layout, 'machines') || readDrillProgress(layout) !== undefined ? layout : undefined;
}

export const challengeCommand = (context: Context, words: string): string =>
  `${typedCommand(context)} lab challenge ${words}`;

/**
 * The drill last started.
 * @throws Failure if there is none, or it has another name, or its start did not finish
 */
export function requireDrill(context: Context, name: string | undefined): StartedDrill {
  const layout = drillCluster(context);
  const progress = layout && readDrillProgress(layout);
  const advice = (which: string): string => `run "${challengeCommand(context, `start ${which}`)}"`;
  if (layout === undefined || progress === undefined) {
    throw new Failure(`No drill is started: ${advice(name ?? '<drill>')}`);
  }
  rejectCopiedFolder(layout);
  if (name !== undefined && name !== progress.name) {
    throw new Failure(`The challenge "${name}" is not started, "${progress.name}" is. To change, ${advice(name)}`);
  }
  if (progress.state === 'starting') {
    throw new Failure(`The start of "${progress.name}" has not finished. If it was stopped, ${advice(progress.name)}`);
  }
  const cluster = new MachineCluster(context, layout);
  return { drill: loadDrill(context, progress.source, progress.seed, cluster), cluster, progress };
}
