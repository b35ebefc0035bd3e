// Upstream: etcd, server/etcdserver/server.go (ReadyNotify, TryTransferLeadershipOnShutdown).

import { upstreamLengths } from '@wherry/daemon';
import type { Refusal } from '../mvcc/refusal.ts';
import { votersOf } from '../raft/quorum.ts';
import type { Replica } from '../replica/replica.ts';
import { LEADER_TRANSFER } from '../replica/waits.ts';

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
