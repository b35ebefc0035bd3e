import { readFile } from 'node:fs/promises';
import type { ConsoleHost, RunOutcome } from '@wherry/console';
import {
  type Cluster,
  type ClusterKind,
  type DaemonState,
  type Experiment,
  missingFlags,
  obstacleOn,
  reachOf,
  sizeOf,
} from '@wherry/lab';
import { runLabInChild } from '../lab/child-run.ts';
import { allExperiments } from '../lab/experiments.ts';
import type { LabContext } from '../lab-host/lab-context.ts';

/** The files are parsed once. The cluster's size is read each time, because `wherry up` can change it. */
export function listExperiments(
  context: LabContext,
  kind: ClusterKind,
  daemons: () => readonly DaemonState[],
): ConsoleHost['experiments'] {
  let all: readonly (Experiment & { readonly needsOwnCluster: boolean })[] | undefined;
  return () => {
    all ??= allExperiments(context).map((each) => ({ ...each, needsOwnCluster: reachesBeyond(each) }));
    const size = sizeOf(daemons());
    return all.map((experiment) => {
      const { name, title, description, cluster, needsOwnCluster } = experiment;
      if (needsOwnCluster) {
        return { name, title, description, lacks: [], needsOwnCluster };
      }
      const obstacle = obstacleOn(kind, experiment);
      return {
        name,
        title,
        description,
        lacks: obstacle ? [`support for ${obstacle.subject}`] : missingFlags(size, cluster),
      };
    });
  };
}

const reachesBeyond = (experiment: Experiment): boolean => reachOf(experiment).effects.length > 0;

/** A run on the console's cluster gets no `--yes`, so it is refused if it would touch an object of the user's. */
export function experimentRunner(context: LabContext, { name, flag }: Cluster): ConsoleHost['runExperiment'] {
  return (experiment, here, onLine, signal) =>
    runInChild(context, here ? [experiment, flag ?? `--cluster=${name}`] : [experiment], onLine, signal);
}

/** Runs `wherry lab run` in a process of its own, so that the page's requests do not disturb its measurements. */
async function runInChild(
  context: LabContext,
  words: readonly string[],
  onLine: (line: string) => void,
  signal: AbortSignal,
): Promise<RunOutcome> {
  const result = await runLabInChild(context, words, onLine, signal);
  if (result === undefined) {
    return { verdict: signal.aborted ? 'stopped' : 'could not run' };
  }
  return {
    verdict: signal.aborted ? 'stopped' : String(result.verdict),
    report: await readFile(result.report, 'utf8'),
  };
}
