import { existsSync } from 'node:fs';
import { readConnection } from '@wherry/client';
import {
  type Count,
  type DaemonView,
  type LoadReading,
  nextCount,
  nextLoad,
  type RaftView,
  requestCounters,
  sumOf,
} from '@wherry/console';
import type { Clock } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import { daemonStatuses, requestProbe, restartsOf, SAMPLE_TIMEOUT_MS } from '../daemons/health.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { memoryBytesOf } from '../host/process-memory.ts';
import { faultSocket } from '../specs/specs.ts';
import type { ClusterLayout } from '../state/layout.ts';

/** A probe costs a daemon a TLS handshake and all its metrics, so only the store is asked for every sample. */
const PROBE_EVERY_MS = 2_500;

interface Probed {
  readonly atMs: number;
  readonly count: Count | undefined;
  readonly reading: LoadReading | undefined;
  readonly view: DaemonView;
}

/** Asks every daemon directly, so that it works without the API and without a quorum. */
export function daemonSampler(layout: ClusterLayout, clock: Clock): () => Promise<readonly DaemonView[]> {
  let probed = new Map<string, Probed>();
  const probe = async (daemon: ObservedDaemon): Promise<Probed> => {
    const { state, record } = daemon;
    const { name, kind, node } = record.spec;
    const last = probed.get(name);
    const atMs = clock.monotonicMs();
    const isCurrent = last?.view.state === state && atMs - last.atMs < PROBE_EVERY_MS;
    if (isCurrent && kind !== 'store' && state !== 'gone') return last;
    const [status, { raft, requests, metrics }] = await Promise.all([askStatus(daemon), measure(layout, daemon)]);
    const count = requests === undefined ? undefined : nextCount(last?.count, requests, atMs);
    const reading = kind === 'apiserver' && metrics !== undefined ? nextLoad(last?.reading, metrics, atMs) : undefined;
    const memoryBytes = state === 'gone' ? undefined : memoryBytesOf(record.process.pid);
    const view = {
      name,
      kind,
      ...(node !== undefined && { node }),
      state,
      ...status,
      ...restartsOf(daemon),
      official: record.spec.official !== undefined,
      injectable: existsSync(faultSocket(layout, name)),
      ...(kind === 'kubelet' && { runsContainers: record.spec.namespace !== undefined }),
      ...(count?.rate !== undefined && { rate: count.rate }),
      ...(raft && { raft }),
      ...(kind === 'apiserver' && { load: { ...reading?.view, ...withoutUndefined({ memoryBytes }) } }),
    };
    return { atMs, count, reading, view };
  };
  return async () => {
    const all = await Promise.all(observeDaemons(layout).map(probe));
    probed = new Map(all.map((each) => [each.view.name, each]));
    return all.map(({ view }) => view);
  };
}

/** `wherry status` waits longer, so a daemon that is only late must not be called unhealthy. */
export async function askStatus(
  daemon: ObservedDaemon,
): Promise<Pick<DaemonView, 'healthy' | 'leader' | 'isUnanswered'>> {
  const deadline = AbortSignal.timeout(SAMPLE_TIMEOUT_MS);
  const [status] = await daemonStatuses([daemon], SAMPLE_TIMEOUT_MS);
  return {
    healthy: status?.healthy === true,
    leader: status?.leader === true,
    ...(deadline.aborted && { isUnanswered: true }),
  };
}

async function measure(
  layout: ClusterLayout,
  { state, record }: ObservedDaemon,
): Promise<{ readonly raft?: RaftView; readonly requests?: number; readonly metrics?: string }> {
  if (state !== 'running') return {};
  const { kind, probe, official } = record.spec;
  // An API server's metrics are for administrators.
  const { cert = '', key = '' } = kind === 'apiserver' ? readConnection(layout.kubeconfig) : {};
  const get = async (path: string) => {
    const response = await requestProbe(probe, path, SAMPLE_TIMEOUT_MS, { cert, key });
    return response?.status === 200 ? response.body : undefined;
  };
  if (kind === 'store') {
    const page = await get('/raft');
    const raft: RaftView | undefined = page === undefined ? etcdRaft(await get('/metrics')) : JSON.parse(page);
    return raft === undefined ? {} : { raft, requests: raft.committed ?? 0 };
  }
  // Each scrape of the official API server makes etcd log a warning about a connection that is closed early.
  const counter = official === undefined ? requestCounters[kind] : undefined;
  const metrics = counter && (await get('/metrics'));
  return counter && metrics ? { requests: sumOf(metrics, counter), metrics } : {};
}

/** etcd has no /raft. */
export const etcdRaft = (metrics: string | undefined): RaftView | undefined =>
  metrics === undefined
    ? undefined
    : {
        role: sumOf(metrics, 'etcd_server_is_leader') === 1 ? 'leader' : 'follower',
        committed: sumOf(metrics, 'etcd_server_proposals_committed_total'),
        applied: sumOf(metrics, 'etcd_server_proposals_applied_total'),
      };
