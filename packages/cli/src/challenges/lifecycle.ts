import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { removeCluster } from '@wherry/clusters/lab';
import { Failure } from '@wherry/kubectl/failure';
import { type Challenge, playSetUp } from '@wherry/lab';
import { runDown } from '../clusters/down.ts';
import { labContext } from '../clusters/for-lab.ts';
import { runUp } from '../clusters/up.ts';
import { observeDaemons } from '../daemons/records.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { requireConfig } from '../state/stored-config.ts';
import { playOptions, show } from './actions.ts';
import { findChallenge } from './catalog.ts';
import {
  challengeCluster,
  type Progress,
  readProgress,
  requireStarted,
  unusedCluster,
  writeProgress,
} from './progress.ts';

export const UNSET_ADVICE =
  'To point kubectl and wherry at your own clusters again:\n\nunset WHERRY_CLUSTER KUBECONFIG';

/** Hollow nodes need neither Docker nor root. */
const clusterFlags = { nodes: 0, hollowNodes: 3, bindAddress: LOOPBACK };

/** `wherry lab challenge start`. There is one challenge at a time, so it replaces the last one's cluster. */
export async function start(context: Context, name: string, reuse: boolean): Promise<void> {
  const challenge = findChallenge(context, name);
  const last = challengeCluster(context);
  const layout = last ?? unusedCluster(context);
  const earlier = reuse && last !== undefined ? reusable(context, last, challenge) : undefined;
  const played = [...(earlier?.played ?? []), name];
  const progress: Progress = { name, state: 'starting', hintsShown: 0, played, variables: {} };
  if (last !== undefined && earlier === undefined) {
    await runDown(context, last.name, true);
  }
  // Written first, so that the cluster of an interrupted start is not taken for one of the user's.
  await writeProgress(layout, progress);
  try {
    await prepare(context, layout, challenge, progress, earlier === undefined);
  } catch (error) {
    // A challenge that is half prepared can be neither played nor reused.
    await removeCluster(labContext(context), layout);
    throw error;
  }
  show(context, name);
}

async function prepare(
  context: Context,
  layout: ClusterLayout,
  challenge: Challenge,
  progress: Progress,
  isNew: boolean,
): Promise<void> {
  const { name } = challenge;
  if (isNew) {
    const quiet: Context = { ...context, terminal: { ...context.terminal, out: () => undefined } };
    await runUp(quiet, layout.name, {
      ...clusterFlags,
      ...challenge.cluster,
      mitigation: challenge.cluster?.mitigations,
    });
  }
  context.terminal.err('Preparing the challenge\n');
  const { failed, variables } = await playSetUp(challenge, playOptions(context, layout));
  if (failed !== undefined) {
    throw new Failure(`Cannot prepare "${name}"; start it again. The step "${failed.what}" failed: ${failed.problem}`);
  }
  await writeProgress(layout, { ...progress, state: 'started', variables });
}

/** @returns the last challenge's progress if its cluster can take this one too; otherwise it prints why not */
function reusable(context: Context, layout: ClusterLayout, { name, cluster }: Challenge): Progress | undefined {
  const progress = readProgress(layout);
  const obstacle = (): string | undefined => {
    if (progress?.state !== 'solved') {
      return 'its challenge is not solved';
    }
    if (progress.played.includes(name)) {
      return 'it has had this challenge';
    }
    if (requireConfig(layout).stores !== (cluster?.stores ?? 1)) {
      return 'this challenge needs another size';
    }
    const daemons = observeDaemons(layout);
    return daemons.length > 0 && daemons.every(({ state }) => state === 'running') ? undefined : 'it is not running';
  };
  const why = obstacle();
  if (why === undefined) {
    return progress;
  }
  context.terminal.err(`Cannot reuse the last cluster: ${why}`);
  return undefined;
}

/** `wherry lab challenge stop`. It also removes what a killed start left. */
export async function stop(context: Context, name: string | undefined): Promise<void> {
  const last = challengeCluster(context);
  const isMeant = last !== undefined && (name === undefined || readProgress(last)?.name === name);
  const layout = isMeant ? last : requireStarted(context, name).layout;
  await runDown(context, layout.name, true);
  context.terminal.out(UNSET_ADVICE);
}
