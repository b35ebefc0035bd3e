// Upstream: etcd, server/etcdserver/api/rafthttp/probing_status.go and metrics.go.
import { exponentialBuckets, metricAtScrape, pause, QuickHistogram, removeSeries } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import type { DiagnosticsParts } from '../diagnostics/warnings.ts';
import type { NodeId } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import type { PeerLink } from './peer-link.ts';

const PROBE_MS = 5_000;
const DRIFT_MS_MAX = 1_000;
/** The weight of a new sample in the smoothed round-trip time. */
const SMOOTHING = 0.125;

interface ProbedMember {
  readonly replica: Replica;
  readonly links: ReadonlyMap<NodeId, PeerLink>;
}

/** Measures the connections to the peers, and keeps logging why one fails, until the signal aborts. */
export async function probePeers(member: ProbedMember, parts: DiagnosticsParts, signal: AbortSignal): Promise<void> {
  const { replica, links } = member;
  const { clock, logger, metrics } = parts;
  addLinkMetrics(member, parts);
  const name = 'etcd_network_peer_round_trip_time_seconds';
  const roundTrips = new QuickHistogram(
    metrics.registry,
    name,
    'Smoothed round-trip times.',
    exponentialBuckets(0.0001, 2, 16),
  );
  const smoothedMs = new WeakMap<PeerLink, number>();
  const probe = async ([id, link]: readonly [NodeId, PeerLink]): Promise<void> => {
    const peer = { 'remote-peer-id': id.toString(16), address: replica.cluster.member(id)?.peerUrls.join() };
    const startedMs = clock.monotonicMs();
    const answer = await link.probe();
    if (answer === undefined || signal.aborted) {
      return;
    }
    if (answer instanceof Error) {
      logger.warn({ err: answer, ...peer }, 'prober detected unhealthy status');
      if (replica.isLeader) {
        logger.warn({ err: answer, ...peer }, 'failed to reach the peer URL');
      }
      return;
    }
    const tookMs = clock.monotonicMs() - startedMs;
    const smoothed = (1 - SMOOTHING) * (smoothedMs.get(link) ?? 0) + SMOOTHING * tookMs;
    smoothedMs.set(link, smoothed);
    roundTrips.labels({ To: id.toString(16) }).observe(smoothed / 1000);
    // The peer has read its clock at some time during the round trip.
    const driftMs = Math.abs(clock.now() - tookMs / 2 - answer);
    if (driftMs - tookMs / 2 <= DRIFT_MS_MAX) {
      return;
    }
    logger.warn({ ...peer, 'clock-drift': formatDuration(driftMs) }, 'prober found high clock drift');
  };
  await pause(clock, PROBE_MS, signal);
  while (!signal.aborted) {
    const peers = new Set([...links.keys()].map((id) => id.toString(16)));
    removeSeries(metrics.registry, ({ To }, metric) => metric === name && !peers.has(String(To)));
    // A probe times out within the interval. A stop does not wait for it.
    for (const entry of links) {
      void probe(entry);
    }
    await pause(clock, PROBE_MS, signal);
  }
}

function addLinkMetrics({ replica, links }: ProbedMember, { metrics }: DiagnosticsParts): void {
  const to = (read: (link: PeerLink) => number) => () =>
    [...links].map(([id, link]) => ({ labels: { To: id.toString(16) }, value: read(link) }));
  const local = replica.options.memberId.toString(16);
  const between = (read: (link: PeerLink) => number) => () =>
    [...links].map(([id, link]) => ({ labels: { Local: local, Remote: id.toString(16) }, value: read(link) }));
  const failures = to(({ counts }) => counts.sentFailures);
  const bytes = to(({ counts }) => counts.sentBytes);
  const disconnections = between(({ counts }) => counts.disconnections);
  const active = between(({ isUp }) => Number(isUp));
  metricAtScrape(metrics, 'counter', 'etcd_network_peer_sent_failures_total', 'Raft messages not sent.', failures);
  metricAtScrape(metrics, 'counter', 'etcd_network_peer_sent_bytes_total', 'Bytes of Raft messages sent.', bytes);
  metricAtScrape(metrics, 'counter', 'etcd_network_disconnected_peers_total', 'Peers lost.', disconnections);
  metricAtScrape(metrics, 'gauge', 'etcd_network_active_peers', 'Whether the peer is connected.', active);
}
