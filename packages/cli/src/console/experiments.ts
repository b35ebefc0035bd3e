import { readFile } from 'node:fs/promises';
import type { ConsoleCluster, RunOutcome } from '@wherry/console';
import { type Experiment, missingFlags, reachOf } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { runLabInChild } from '../lab/child-run.ts';
import { allExperiments } from '../lab/experiments.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { requireConfig } from '../state/stored-config.ts';

/** The files are parsed once. The cluster's size is read each time, because `wherry up` can change it. */
export function listExperiments(context: Context, layout: ClusterLayout): ConsoleCluster['experiments'] {
  let all: readonly (Experiment & { readonly needsOwnCluster?: true })[] | undefined;
  return () => {
    all ??= allExperiments(context).map((each) => ({ ...each, ...(reachesBeyond(each) && { needsOwnCluster: true }) }));
    const config = requireConfig(layout);
    return all.map(({ name, title, description, cluster, needsOwnCluster }) =>
      needsOwnCluster
        ? { name, title, description, lacks: [], needsOwnCluster }
        : { name, title, description, lacks: missingFlags(config, cluster) },
    );
  };
}

const reachesBeyond = (experiment: Experiment): boolean => reachOf(experiment).effects.length > 0;

/** A run on the console's cluster gets no `--yes`, so it is refused if it would touch an object of the user's. */
export function experimentRunner(context: Context, cluster: string): ConsoleCluster['runExperiment'] {
  return (experiment, here, onLine, signal) =>
    runInChild(context, here ? [experiment, '--cluster', cluster] : [experiment], onLine, signal);
}

/** Runs `wherry lab run` in a process of its own, so that the page's requests do not disturb its measurements. */
export async function runInChild(
  context: Context,
  words: readonly string[],
  onLine: (line: string) => void,
  signal: AbortSignal,
): Promise<RunOutcome> {
  const result = await runLabInChild(context, words, onLine, signal);
  if (result === undefined) return { verdict: signal.aborted ? 'stopped' : 'could not run' };
  return {
    verdict: signal.aborted ? 'stopped' : String(result.verdict),
    report: await readFile(result.report, 'utf8'),
  };
}
