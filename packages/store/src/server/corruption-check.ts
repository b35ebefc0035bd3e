// Upstream: etcd, server/etcdserver/corrupt.go, InitialCheck.
import type { Clock, Logger } from '@wherry/daemon';
import { hashKv, type KvHash } from '../etcd/bolt/kv-hash.ts';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import type { Replica } from '../replica/replica.ts';
import type { CallPeer } from '../service/lease-forwarding.ts';

/** First byte of a peer's request for the hash at a revision. See also `member-operations.ts`. */
const HASH_REQUEST = 201;

interface CheckParts {
  readonly replica: Replica;
  readonly callPeer: CallPeer;
  readonly clock: Clock;
  readonly logger: Logger;
}

const hashAt = (revision: number, { replica, clock }: CheckParts): Promise<KvHash | Refusal> =>
  hashKv(replica.mvcc, revision, () => clock.sleep(0));

/** @returns undefined for a request of another kind */
export function answerHashRequest(payload: Buffer, parts: CheckParts): Promise<Buffer> | undefined {
  if (payload[0] !== HASH_REQUEST) return undefined;
  return hashAt(Number(payload.toString('utf8', 1)), parts).then((hash) => Buffer.from(JSON.stringify(hash)));
}

/**
 * A peer that is down, behind, or compacted to another revision proves nothing.
 * @throws Error if a peer has other data at this member's revision
 */
export async function compareWithPeers(parts: CheckParts): Promise<void> {
  const { replica, callPeer, logger } = parts;
  const { memberId } = replica.options;
  const peers = replica.cluster.members.filter(({ id }) => id !== memberId);
  if (peers.length === 0) return;
  await replica.leaderKnown();
  const own = await hashAt(0, parts);
  if (isRefusal(own)) throw new Error(`${memberId.toString(16)} failed to fetch hash (${own.refused})`);
  const request = Buffer.concat([Buffer.from([HASH_REQUEST]), Buffer.from(String(own.hashRevision))]);
  const comparisons = peers.map(async ({ id }) => {
    const answer = await callPeer(id, request);
    if (answer === undefined) return;
    const remote: KvHash | Refusal = JSON.parse(answer.toString());
    if (isRefusal(remote) || remote.compactRevision !== own.compactRevision || remote.hash === own.hash) return;
    logger.warn({ peer: id.toString(16), own, remote }, 'found different hash values from remote peer');
    throw new Error(`${memberId.toString(16)} found data inconsistency with peers`);
  });
  await Promise.all(comparisons);
  logger.info({}, 'initial corruption checking passed; no corruption');
}
