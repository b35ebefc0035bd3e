import { readFile } from 'node:fs/promises';
import type { ClientsView, ConsoleCluster, RunOutcome } from '@wherry/console';
import { type Experiment, missingFlags } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { runLabInChild } from '../lab/child-run.ts';
import { clientsInLine } from '../lab/clients-lines.ts';
import { allExperiments } from '../lab/experiments.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { requireConfig } from '../state/stored-config.ts';

/** The files are parsed once. The cluster's size is read each time, because `wherry up` can change it. */
export function listExperiments(context: Context, layout: ClusterLayout): ConsoleCluster['experiments'] {
  let all: readonly Experiment[] | undefined;
  return () => {
    all ??= allExperiments(context);
    const config = requireConfig(layout);
    return all.map((experiment) => {
      const { name, title, learn } = experiment;
      const injection = config.faultInjection !== true && injects(experiment.steps) ? ['--enable-fault-injection'] : [];
      return { name, title, learn, lacks: [...missingFlags(config, experiment.cluster), ...injection] };
    });
  };
}

const fromOutside = new Set(['kill', 'move', 'pause', 'kill-node', 'unplug', 'slow-cpu', 'limit-cpu', 'limit-memory']);

const injects = (steps: Experiment['steps']): boolean =>
  steps.some((step) =>
    step.kind === 'parallel'
      ? step.branches.some(injects)
      : step.kind === 'fault' && !fromOutside.has(step.request.kind),
  );

/** Runs experiments, and follows the clients of one that runs on the console's cluster. */
export function experimentRuns(context: Context, cluster: string): Pick<ConsoleCluster, 'runExperiment' | 'clients'> {
  let clients: readonly ClientsView[] = [];
  return {
    clients: () => clients,
    async runExperiment(experiment, here, onLine, signal) {
      const words = here ? [experiment, '--cluster', cluster, '--print-clients'] : [experiment];
      const take = (line: string) => {
        const printed = clientsInLine(line);
        if (printed === undefined) onLine(line);
        else clients = printed;
      };

      try {
        return await runInChild(context, words, take, signal);
      } finally {
        clients = [];
      }
    },
  };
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
