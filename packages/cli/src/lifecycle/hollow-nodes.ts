import { resources } from '@wherry/api';
import { type ClusterLayout, type Context, STEP_MS_MAX } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { deleteIfExists } from '@wherry/presets/addons';
import { requestProbe } from '../daemons/health.ts';
import { observeDaemons } from '../daemons/records.ts';
import { surplusNodes } from '../specs/hollow-nodes.ts';
import type { ClusterConfig } from '../state/config.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { waitUntil, withAdminClient } from './wait.ts';

const POLL_MS = 200;
/** The limit on the time without progress. Both limits grow by `READY_MS_PER_NODE` for each node. */
const IDLE_MS_MAX = 60_000;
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
        if (await deleteIfExists(client, resources.nodes, name, signal)) {
          removed++;
        }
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
  const needed = ({ kind }: DaemonSpec): boolean => kind === 'hollow-nodes';
  const probe = observeDaemons(layout).find(({ record }) => needed(record.spec))?.record.spec.probe;
  if (probe === undefined) {
    throw new Failure('hollow-nodes has not been started');
  }
  const extraMs = READY_MS_PER_NODE * count;
  const limits = { idleMsMax: IDLE_MS_MAX + extraMs, msMax: STEP_MS_MAX + extraMs };
  await waitUntil({ context, layout, needed, ...limits, everyMs: POLL_MS, what: 'hollow nodes' }, async (signal) => {
    const response = await requestProbe(probe, '/readyz', signal);
    const detail = /hollow-nodes failed: (.*)/.exec(response?.body ?? '')?.[1] ?? '';
    if (detail !== '') {
      report(detail);
    }
    return { done: response?.status === 200, detail };
  });
}
