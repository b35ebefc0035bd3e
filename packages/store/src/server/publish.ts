import type { Clock } from '@wherry/daemon';
import { isRefusal } from '../mvcc/refusal.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { Member } from '../replica/cluster-state.ts';
import { Ticker } from '../replica/loop/ticker.ts';
import type { Replica } from '../replica/replica.ts';

export interface OwnAttributes {
  readonly name: string;
  readonly advertiseClientUrls: readonly string[];
  /** If empty, the replicated peer URLs are kept. */
  readonly advertisePeerUrls: readonly string[];
}

/**
 * Replicates this member's current name and URLs, retrying until that succeeds (etcd's publish). It waits for a first
 * applied entry, because peers treat a member with attributes and an empty log as having lost its data.
 * @returns a function that stops the retries
 */
export function publishAttributes(replica: Replica, clock: Clock, own: OwnAttributes): () => Promise<void> {
  const id = replica.options.memberId;
  let waiting = false;
  const ticker = new Ticker(clock, replica.options.heartbeatMs, () => {
    const known = replica.cluster.member(id);
    if (waiting || known === undefined || replica.raft.leader === NO_MEMBER || replica.applied === 0) {
      return;
    }
    const peerUrls = own.advertisePeerUrls.length > 0 ? own.advertisePeerUrls : known.peerUrls;
    const request = { id, name: own.name, peerUrls, clientUrls: own.advertiseClientUrls };
    if (isSame(request, known)) {
      ticker.stop();
      return;
    }
    waiting = true;
    replica.propose({ kind: 'memberAttributes', request }, undefined, (outcome) => {
      waiting = false;
      if (!isRefusal(outcome)) {
        ticker.stop();
      }
    });
  });
  ticker.start();
  return async () => ticker.stop();
}

function isSame(left: Member, right: Member): boolean {
  return (
    left.name === right.name &&
    left.peerUrls.join() === right.peerUrls.join() &&
    left.clientUrls.join() === right.clientUrls.join()
  );
}
