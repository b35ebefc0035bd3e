// Upstream: etcd, server/etcdserver/server.go (ReadyNotify, TryTransferLeadershipOnShutdown), and server/embed/etcd.go
// (stopServers).

import { declareWait, type Host, logWait, upstreamLengths } from '@wherry/daemon';
import type { Refusal } from '../mvcc/refusal.ts';
import { votersOf } from '../raft/quorum.ts';
import type { Replica } from '../replica/replica.ts';
import { LEADER_TRANSFER } from '../replica/waits.ts';
import type { ClientListener } from '../transport/listen.ts';
import type { ClientGate } from './client-gate.ts';

const DRAIN = declareWait({
  id: 'store-shutdown',
  kind: 'delay',
  reason: 'a member that was told to stop waited for its open watches',
  setting: '5 s + 2 × --election-timeout',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/embed/etcd.go, stopServers',
    length: '7 s (5 s and twice --election-timeout)',
  },
  standing: { kind: 'checked', experiment: 'store-sigterm' },
});

/**
 * Resolves once the member has reached a quorum and applied what that had committed, or has stopped. Clients that use
 * all members in turn would otherwise wait for one that is far behind.
 */
export async function caughtUp(replica: Replica): Promise<void> {
  for (;;) {
    await replica.leaderKnown();
    const refusal = await new Promise<Refusal | undefined>((resolve) => replica.read(resolve));
    if (refusal === undefined || refusal.refused === 'stopped') {
      return;
    }
  }
}

/**
 * Refuses new connections and requests, and waits for the open ones. A watch never ends by itself, so a member that an
 * API server uses waits for the whole timeout. Meanwhile it still takes part in Raft.
 */
export async function drainClients(
  listeners: readonly ClientListener[],
  gate: ClientGate,
  timeoutMs: number,
  { clock, logger }: Pick<Host, 'clock' | 'logger'>,
): Promise<void> {
  for (const listener of listeners) {
    listener.stopAccepting();
  }
  const startedMs = clock.monotonicMs();
  const timedOut = Promise.withResolvers<void>();
  const timer = clock.setTimer(timeoutMs, timedOut.resolve);
  await Promise.race([gate.drain(), timedOut.promise]);
  timer.cancel();
  logWait(logger, { ...DRAIN, ms: clock.monotonicMs() - startedMs });
}

/** A leader that stops in order first transfers its leadership, which saves the others an election timeout. */
export async function handOverLeadership(replica: Replica): Promise<void> {
  if (!replica.isLeader) {
    return;
  }
  const { configuration, connected } = replica.raft.inspect;
  const voters = votersOf(configuration);
  // The set is in order of connection, so this is the voter that has been connected longest.
  const successor = [...connected].find((id) => voters.includes(id));
  if (successor === undefined) {
    return;
  }
  const { memberId, electionMs } = replica.options;
  replica.transfer(successor);
  // Raft abandons a transfer after an election timeout.
  const waitMs = upstreamLengths(LEADER_TRANSFER, electionMs);
  await new Promise<void>((resolve) => replica.leaderOtherThan(memberId, waitMs, resolve));
}
