import type { Clock, Logger, Random } from '@wherry/daemon';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { votersOf } from '../raft/quorum.ts';
import { NO_MEMBER, type NodeId } from '../raft/types.ts';
import type { Member } from '../replica/cluster-state.ts';
import type { CommandResponse } from '../replica/command.ts';
import { isAddress, isValidUrl } from '../replica/identity.ts';
import type { Reconfiguration } from '../replica/reconfiguration.ts';
import type { Replica } from '../replica/replica.ts';
import type { StatusResponse } from '../schema/messages.ts';
import type { Alarm, AlarmAction, ClusterOperations, MemberInfo } from './cluster-operations.ts';
import type { CallPeer } from './lease-forwarding.ts';
import { mayAddVoter, mayPromote, mayRemove, rejectionMessage } from './member-rules.ts';
import type { Requests } from './requests.ts';

/** First byte of a peer request that carries a `LeaderOperation`. `lease-forwarding.ts` uses the other values. */
const OPERATION = 200;
const POLL_MS = 10;
/** etcd's --max-learners. */
const LEARNERS_MAX = 1;

type LeaderOperation =
  | { readonly kind: 'add'; readonly peerUrls: readonly string[]; readonly isLearner: boolean }
  | { readonly kind: 'remove' | 'promote'; readonly id: number }
  | { readonly kind: 'update'; readonly id: number; readonly peerUrls: readonly string[] };

/** The result as the leader sees it. The forwarding member may apply the change later, or be the one removed. */
interface ChangeResult {
  readonly id: number;
  readonly members: readonly MemberInfo[];
}

export interface MemberOperationsParts {
  readonly replica: Replica;
  readonly requests: Requests;
  readonly callPeer: CallPeer;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** As in etcd, only a member with a quorum lists the alarms. */
  readonly alarmsNeedQuorum?: boolean | undefined;
  /** As in etcd, a peer URL may be http://. */
  readonly allowsPlainPeers?: boolean | undefined;
}

/**
 * Membership changes, leadership transfer and alarms. Followers forward changes to the leader, which knows which
 * members are connected and up to date.
 */
export class MemberOperations implements ClusterOperations {
  readonly #parts: MemberOperationsParts;

  constructor(parts: MemberOperationsParts) {
    this.#parts = parts;
  }

  status(): StatusResponse {
    return this.#parts.requests.status();
  }

  async memberList(linearizable: boolean): Promise<readonly MemberInfo[] | Refusal> {
    const refusal = linearizable ? await this.#readIndex() : undefined;
    return refusal ?? this.#members();
  }

  async memberAdd(peerUrls: readonly string[], isLearner: boolean) {
    const outcome = await this.#runOnLeader({ kind: 'add', peerUrls, isLearner });
    if (isRefusal(outcome)) {
      return outcome;
    }
    const member = outcome.members.find(({ id }) => id === outcome.id);
    return member === undefined ? ({ refused: 'memberNotFound' } as const) : { member, members: outcome.members };
  }

  memberRemove(id: number): Promise<readonly MemberInfo[] | Refusal> {
    return this.#changeMembers({ kind: 'remove', id });
  }

  memberUpdate(id: number, peerUrls: readonly string[]): Promise<readonly MemberInfo[] | Refusal> {
    return this.#changeMembers({ kind: 'update', id, peerUrls });
  }

  memberPromote(id: number): Promise<readonly MemberInfo[] | Refusal> {
    return this.#changeMembers({ kind: 'promote', id });
  }

  async moveLeader(id: number): Promise<Refusal | undefined> {
    const { replica, clock } = this.#parts;
    if (!replica.isLeader) {
      return { refused: 'notLeader' };
    }
    const target = this.#members().find((member) => member.id === id);
    if (target === undefined || target.isLearner) {
      return { refused: 'badLeaderTransferee' };
    }
    replica.transfer(id as NodeId);
    const untilMs = clock.monotonicMs() + 2 * replica.options.electionMs;
    while (replica.raft.leader !== id) {
      if (clock.monotonicMs() > untilMs) {
        return { refused: 'timeout' };
      }
      await clock.sleep(POLL_MS);
    }
    return undefined;
  }

  async alarm(request: AlarmAction): Promise<readonly Alarm[] | Refusal> {
    const refusal = request.action === 'get' && this.#parts.alarmsNeedQuorum ? await this.#readIndex() : undefined;
    if (refusal !== undefined) {
      return refusal;
    }
    const { cluster } = this.#parts.replica;
    if (request.action === 'get') {
      return cluster.alarms;
    }
    const on = request.action === 'activate';
    const { alarm } = request;
    const single = { memberId: request.memberId as NodeId, alarm };
    const targets = request.memberId !== 0 ? [single] : cluster.alarms.filter((raised) => raised.alarm === alarm);
    const changed: Alarm[] = [];
    for (const each of targets) {
      const outcome = await this.#proposeAlarm({ ...each, on });
      if (isRefusal(outcome)) {
        return outcome;
      }
      if ('changed' in outcome && outcome.changed) {
        changed.push(each);
      }
    }
    return changed;
  }

  /** Handles a forwarded operation; undefined if the request is of another kind. */
  answer(payload: Buffer): Promise<Buffer> | undefined {
    if (payload[0] !== OPERATION) {
      return undefined;
    }
    const operation: LeaderOperation = JSON.parse(payload.subarray(1).toString());
    return this.#executeAndLog(operation).then((outcome) => Buffer.from(JSON.stringify(outcome)));
  }

  async #changeMembers(operation: LeaderOperation): Promise<readonly MemberInfo[] | Refusal> {
    const outcome = await this.#runOnLeader(operation);
    return isRefusal(outcome) ? outcome : outcome.members;
  }

  /** Runs the operation here on the leader, or forwards it there. */
  async #runOnLeader(operation: LeaderOperation): Promise<ChangeResult | Refusal> {
    const { replica, callPeer } = this.#parts;
    const { leader } = replica.raft;
    if (replica.isLeader) {
      return this.#executeAndLog(operation);
    }
    if (leader === NO_MEMBER) {
      return { refused: 'noLeader' };
    }
    const payload = Buffer.concat([Buffer.from([OPERATION]), Buffer.from(JSON.stringify(operation))]);
    const answer = await callPeer(leader, payload);
    return answer === undefined ? { refused: 'timeout' } : JSON.parse(answer.toString());
  }

  async #executeAndLog(operation: LeaderOperation): Promise<ChangeResult | Refusal> {
    const outcome = await this.#execute(operation);
    const message = isRefusal(outcome) ? rejectionMessage(operation.kind, outcome) : undefined;
    if (message !== undefined) {
      this.#parts.logger.warn({ operation }, message);
    }
    return outcome;
  }

  async #execute(operation: LeaderOperation): Promise<ChangeResult | Refusal> {
    const { replica } = this.#parts;
    if (!replica.isLeader) {
      return { refused: 'leaderChanged' };
    }
    switch (operation.kind) {
      case 'add':
        return this.#add(operation.peerUrls, operation.isLearner);
      case 'update':
        return this.#update(operation.id as NodeId, operation.peerUrls);
      case 'remove':
        return this.#remove(operation.id as NodeId);
      case 'promote': {
        const id = operation.id as NodeId;
        const refusal = mayPromote(replica, id);
        return refusal ?? this.#reconfigure({ change: singleChange('addVoter', id), added: [] }, id);
      }
    }
  }

  async #add(peerUrls: readonly string[], isLearner: boolean): Promise<ChangeResult | Refusal> {
    const { replica, random } = this.#parts;
    const { learners } = replica.raft.inspect.configuration;
    if (!this.#areValidPeerUrls(peerUrls)) {
      return { refused: 'memberBadUrls' };
    }
    if (isLearner && learners.length >= LEARNERS_MAX) {
      return { refused: 'tooManyLearners' };
    }
    if (this.#urlsInUse(undefined, peerUrls)) {
      return { refused: 'peerUrlExists' };
    }
    const refusal = isLearner ? undefined : mayAddVoter(replica);
    if (refusal !== undefined) {
      return refusal;
    }
    const id = (1 + random.integer(2 ** 52)) as NodeId;
    const member: Member = { id, name: '', peerUrls, clientUrls: [] };
    return this.#reconfigure({ change: singleChange(isLearner ? 'addLearner' : 'addVoter', id), added: [member] }, id);
  }

  async #update(id: NodeId, peerUrls: readonly string[]): Promise<ChangeResult | Refusal> {
    const known = this.#parts.replica.cluster.member(id);
    if (known === undefined) {
      return { refused: 'memberNotFound' };
    }
    if (!this.#areValidPeerUrls(peerUrls)) {
      return { refused: 'memberBadUrls' };
    }
    if (this.#urlsInUse(id, peerUrls)) {
      return { refused: 'peerUrlExists' };
    }
    const outcome = await this.#command({ kind: 'memberAttributes', request: { ...known, peerUrls } });
    return isRefusal(outcome) ? outcome : { id, members: this.#members() };
  }

  async #remove(id: NodeId): Promise<ChangeResult | Refusal> {
    const { replica } = this.#parts;
    // A new leader must first apply the changes committed before its election.
    const refusal = (await this.#readIndex()) ?? mayRemove(replica, id);
    if (refusal !== undefined) {
      return refusal;
    }
    if (id !== replica.options.memberId) {
      return this.#reconfigure({ change: singleChange('remove', id), added: [] }, id);
    }
    // A leader does not remove itself; it transfers leadership first. Otherwise writes would wait for an election, and
    // with two voters the survivor might never learn of the commit and be unable to win a vote.
    return (await this.#transferLeadership()) ?? this.#runOnLeader({ kind: 'remove', id });
  }

  /** Transfers leadership to the connected voter with the highest match index. */
  async #transferLeadership(): Promise<Refusal | undefined> {
    const { inspect } = this.#parts.replica.raft;
    const matchOf = (id: NodeId) => inspect.progress.get(id)?.match ?? 0;
    const [successor] = votersOf(inspect.configuration)
      .filter((id) => inspect.connected.has(id))
      .sort((a, b) => matchOf(b) - matchOf(a));
    return successor === undefined ? { refused: 'unhealthy' } : this.moveLeader(successor);
  }

  #areValidPeerUrls(urls: readonly string[]): boolean {
    return urls.length > 0 && urls.every(this.#parts.allowsPlainPeers ? isAddress : isValidUrl);
  }

  #urlsInUse(id: NodeId | undefined, urls: readonly string[]): boolean {
    const others = this.#parts.replica.cluster.members.filter((member) => member.id !== id);
    return others.some(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)));
  }

  async #reconfigure(change: Reconfiguration, id: NodeId): Promise<ChangeResult | Refusal> {
    const outcome = await new Promise<CommandResponse | Refusal>((resolve) =>
      this.#parts.replica.reconfigure(change, resolve),
    );
    return isRefusal(outcome) ? outcome : { id, members: this.#members() };
  }

  #proposeAlarm(request: Alarm & { readonly on: boolean }): Promise<CommandResponse | Refusal> {
    return this.#command({ kind: 'alarm', request: { ...request, memberId: request.memberId as NodeId } });
  }

  #command(command: Parameters<Replica['propose']>[0]): Promise<CommandResponse | Refusal> {
    return new Promise((resolve) => this.#parts.replica.propose(command, undefined, resolve));
  }

  #readIndex(): Promise<Refusal | undefined> {
    return new Promise((resolve) => this.#parts.replica.read(resolve));
  }

  #members(): MemberInfo[] {
    const { cluster, raft } = this.#parts.replica;
    const { learners, learnersNext } = raft.inspect.configuration;
    const learnerIds = new Set([...learners, ...learnersNext]);
    return cluster.members.map((member) => ({ ...member, isLearner: learnerIds.has(member.id) }));
  }
}

function singleChange(kind: 'addVoter' | 'addLearner' | 'remove', id: NodeId): Reconfiguration['change'] {
  return { transition: 'auto', changes: [{ kind, id }] };
}
