import { isConditionTrue, resources } from '@wherry/api';
import { createClient, readConnection } from '@wherry/client';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { isolationWarnings } from '../daemons/isolation.ts';
import { lastLogMessage } from '../daemons/logs.ts';
import { TimedOut } from '../daemons/wait-for-progress.ts';
import { startDaemons } from '../lifecycle/start-daemons.ts';
import { Undo } from '../lifecycle/undo.ts';
import { waitUntil } from '../lifecycle/wait.ts';
import { type JoinedNode, joinedFiles, joinedSpecs, usersFlags } from '../specs/joined-node.ts';
import { flagName } from '../state/daemon-spec.ts';
import { hasCertificate } from './bootstrap-files.ts';

/** kubeadm waits equally long. The certificate signing request may need manual approval. */
const BOOTSTRAP_IDLE_MS_MAX = 5 * 60_000;
const READY_IDLE_MS_MAX = 60_000;
const POLL_MS = 200;

/**
 * Starts the daemons of a joined node and waits until it is Ready. On timeout they keep running, because the
 * certificate request may be awaiting approval; `wherry daemon logs` shows the reason.
 */
export async function runJoinedNode(
  context: Context,
  layout: ClusterLayout,
  node: JoinedNode,
  progress: Progress,
): Promise<void> {
  const specs = joinedSpecs(node, layout);
  for (const spec of specs) {
    const warnings = await isolationWarnings(spec, usersFlags(node, spec).map(flagName));
    for (const warning of warnings) {
      progress.note(warning);
    }
  }
  const { certificate } = joinedFiles(layout);
  const kubelets = specs.filter(({ kind }) => kind === 'kubelet');
  await startDaemons(context, layout, kubelets, new Map(), new Undo());
  await progress.step(
    'waiting for the kubelet to perform the TLS Bootstrap',
    () =>
      pollWhileKubeletRuns(context, layout, node, BOOTSTRAP_IDLE_MS_MAX, 'its certificate', () =>
        hasCertificate(context, certificate),
      ),
    () => `certificate of system:node:${node.name}`,
  );
  await startDaemons(context, layout, specs, new Map(), new Undo());
  await progress.step(
    'waiting for the node',
    () =>
      pollWhileKubeletRuns(context, layout, node, READY_IDLE_MS_MAX, 'the node to be Ready', (signal) =>
        isReady(layout, node, signal),
      ),
    () => `node ${node.name} is Ready`,
  );
}

async function isReady(layout: ClusterLayout, { name }: JoinedNode, signal: AbortSignal): Promise<boolean> {
  const client = createClient(readConnection(joinedFiles(layout).kubeconfig));
  try {
    const { status } = await client.get(resources.nodes, name, { signal });
    return isConditionTrue(status?.conditions, 'Ready');
  } finally {
    await client.close();
  }
}

/**
 * Polls `isDone` until it returns true.
 * @throws Failure on timeout, or when the kubelet exits
 */
async function pollWhileKubeletRuns(
  context: Context,
  layout: ClusterLayout,
  node: JoinedNode,
  idleMsMax: number,
  what: string,
  isDone: (signal: AbortSignal) => Promise<boolean>,
): Promise<void> {
  const kubelet = `kubelet-${node.name}`;
  try {
    await waitUntil(
      { context, layout, needed: ({ name }) => name === kubelet, idleMsMax, everyMs: POLL_MS, what },
      async (signal) => ({ done: await isDone(signal), detail: 'not yet' }),
    );
  } catch (error) {
    if (!(error instanceof TimedOut)) {
      throw error;
    }
    throw new Failure(`${error.message}. The kubelet says: ${await lastLogMessage(layout, kubelet)}`);
  }
}
