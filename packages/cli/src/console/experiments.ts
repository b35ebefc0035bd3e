import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ClientsView, ConsoleCluster, RunOutcome } from '@wherry/console';
import { type Experiment, missingFlags } from '@wherry/lab';
import { commandLineFile } from '../bundles/programs.ts';
import type { Context } from '../context/context.ts';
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
  const child = spawn(context.node, [commandLineFile(context.root), 'lab', 'run', '-o', 'json', ...words], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...context.environment, WHERRY_HOME: context.home },
    // Ctrl-C must not reach it too: a second signal would end it before it has cleaned up.
    detached: true,
  });
  signal.addEventListener('abort', () => child.kill('SIGINT'), { once: true });
  createInterface({ input: child.stderr }).on('line', onLine);
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (output === '') return { verdict: signal.aborted ? 'stopped' : 'could not run' };
  const { verdict, report } = JSON.parse(output) as { readonly verdict: string; readonly report: string };
  return { verdict: signal.aborted ? 'stopped' : verdict, report: await readFile(report, 'utf8') };
}
