import { Failure } from '@wherry/kubectl/failure';
import { type Experiment, missingFlags, nodeStandIns, obstacleForGuest, sizeOf, withNodeNames } from '@wherry/lab';
import type { Host, LabContext } from '../../lab-host/lab-context.ts';
import type { RunFlags } from '../../lab-host/run-flags.ts';

/**
 * @returns the file's text, with the names of that cluster's nodes
 * @throws Failure unless the experiment fits the cluster, which it did not make
 */
export async function fitToHost(
  context: LabContext,
  host: Host,
  { text, experiment }: { readonly text: string; readonly experiment: Experiment },
  flags: RunFlags,
): Promise<string> {
  const subject = host.name.replace(/^c/, 'C');
  function requireSize(size: Parameters<typeof missingFlags>[0] | undefined): void {
    const missing = size === undefined ? [] : missingFlags(size, experiment.cluster);
    if (missing.length > 0) {
      throw new Failure(`${subject} is too small for this experiment: it needs ${missing.join(' ')}`);
    }
  }
  if (host.own !== undefined) {
    requireSize(host.own.size);
    return text;
  }
  const cluster = await context.clusters.open(context, flags, '');
  if (flags.kubeconfig !== undefined) {
    return text;
  }
  const daemons = await cluster.daemons();
  if (daemons.every(({ state }) => state === 'gone')) {
    throw new Failure(`${subject} does not run`);
  }
  const obstacle = await obstacleForGuest(cluster, experiment);
  if (obstacle !== undefined) {
    throw new Failure(
      `"${experiment.name}" cannot be a guest on ${host.name}: ${obstacle.reason}.\nThat concerns ${obstacle.subject}. "wherry lab list" shows where it gets a cluster of its own.`,
    );
  }
  requireSize(sizeOf(daemons));
  const standIns = nodeStandIns(daemons);
  const fitted = withNodeNames(text, standIns);
  if (fitted !== text) {
    context.terminal.err(`In this run, ${[...standIns].map(([name, node]) => `${name} is ${node}`).join(', ')}`);
  }
  return fitted;
}
