import { resources } from '@wherry/api';
import { Failure } from '@wherry/kubectl/failure';
import { deleteIfExists } from '../addons/manifests.ts';
import type { Context } from '../context/context.ts';
import { waitLimitMs } from '../context/wait-limit.ts';
import { requestProbe } from '../daemons/health.ts';
import { observeDaemons } from '../daemons/records.ts';
import { lastLogMessage } from '../daemons/start.ts';
import { surplusNodes } from '../specs/hollow-nodes.ts';
import type { ClusterConfig } from '../state/config.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { withAdminClient } from './wait.ts';

const POLL_MS = 200;
/** The time limit is this plus `READY_MS_PER_NODE` for each node. */
const READY_MS_MAX = 60_000;
const READY_MS_PER_NODE = 50;
/** The most concurrent deletions. */
const CONCURRENCY = 16;

/**
 * Deletes the Node objects of hollow nodes that are no longer simulated, so that their pods are replaced. This includes
 * those left by an interrupted `up`.
 * @returns how many were deleted
 */
export function removeSurplusNodes(layout: ClusterLayout, config: ClusterConfig, signal: AbortSignal): Promise<number> {
  return withAdminClient(layout, async (client) => {
    const { items } = await client.list(resources.nodes, { labelSelector: 'type=hollow', signal });
    const names = items.map(({ metadata }) => metadata.name);
    const pending = surplusNodes(names, config);
    let removed = 0;
    const work = async (): Promise<void> => {
      for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
        if (await deleteIfExists(client, resources.nodes, name, signal)) removed++;
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    return removed;
  });
}

/** Polls the daemon's /readyz, because repeatedly listing a thousand nodes would slow their registration. */
export async function waitForHollowNodes(
  context: Context,
  layout: ClusterLayout,
  count: number,
  report: (detail: string) => void,
): Promise<void> {
  const startMs = context.clock.monotonicMs();
  const msMax = waitLimitMs(context, READY_MS_MAX + READY_MS_PER_NODE * count);
  let progress: string | undefined;
  for (;;) {
    const daemon = observeDaemons(layout).find(({ record }) => record.spec.kind === 'hollow-nodes');
    if (daemon === undefined || daemon.state === 'gone') {
      throw new Failure(`hollow-nodes ended: ${await lastLogMessage(layout, 'hollow-nodes')}`);
    }
    const response = await requestProbe(daemon.record.spec.probe, '/readyz');
    if (response?.status === 200) return;
    // A busy daemon misses some probes.
    progress = /hollow-nodes failed: (.*)/.exec(response?.body ?? '')?.[1] ?? progress;
    if (progress !== undefined) report(progress);
    if (context.clock.monotonicMs() - startMs > msMax) {
      throw new Failure(
        `Waited ${Math.round(msMax / 1000)} s (--timeout) for hollow nodes: ${progress ?? 'no answer'}`,
      );
    }
    await context.clock.sleep(POLL_MS, context.signal);
  }
}
