import type { World } from '../../../../packages/simulation/src/process/world.ts';
import { isRefusal } from '../../../../packages/store/src/mvcc/refusal.ts';
import type { NodeId } from '../../../../packages/store/src/raft/types.ts';
import { bootstrapFromFlags } from '../../../../packages/store/src/replica/identity.ts';
import { CorruptFile } from '../../../../packages/store/src/wal/disk.ts';
import { Member, type MemberParts, peerUrlOf, type Running } from './member.ts';

/** A membership change may commit long after its request has timed out. */
const JOIN_MS_MAX = 60_000;
const JOIN_RETRY_MS = 100;
const REPLACE_RETRY_MS = 250;

/** The initial members and those added later. Also acts as their supervisor and operator. */
export class Members {
  readonly members: Member[] = [];
  readonly #world: World;
  readonly #parts: MemberParts;
  readonly #onMember: (member: Member) => void;
  /** Members with a corrupt disk that have not been replaced yet. */
  readonly #lost = new Set<Member>();
  #lastNumber: number;

  constructor(founders: number, parts: MemberParts, onMember: (member: Member) => void) {
    const { world } = parts;
    this.#world = world;
    this.#parts = parts;
    this.#onMember = onMember;
    this.#lastNumber = founders;
    // `#fatal` may throw to end the run, so it must not be called from within the member's code.
    world.onCrash = (daemon, error) =>
      world.timeline.after(0, () => this.#fatal(this.members.find(({ name }) => name === daemon) as Member, error));
    const names = Array.from({ length: founders }, (_, index) => `m${index + 1}`);
    const initialCluster = names.map((name) => ({ name, peerUrl: peerUrlOf(name) }));
    for (const name of names) {
      const { identity } = bootstrapFromFlags({ name, dataDir: name, initialCluster, initialClusterToken: undefined });
      this.#enlist(identity.memberId as NodeId, name, [initialClusterFlag(names)]);
    }
  }

  get running(): readonly Running[] {
    return this.members.flatMap(({ running }) => running ?? []);
  }

  /** The member that claims leadership with the highest term. */
  get leader(): Running | undefined {
    const leaders = this.running.filter(({ replica }) => replica.isLeader);
    return leaders.sort((a, b) => b.replica.raft.term - a.replica.raft.term)[0];
  }

  /** Whether a member with a lost disk awaits replacement. No other member may be removed meanwhile. */
  get isDamaged(): boolean {
    return this.#lost.size > 0 || this.members.some(({ isCorrupted, isGone }) => isCorrupted && !isGone);
  }

  member(id: NodeId): Member | undefined {
    return this.members.find((member) => member.id === id);
  }

  /** Adds one under a new name through any member. */
  async add(by: Running, isLearner: boolean): Promise<void> {
    const name = `m${++this.#lastNumber}`;
    const peerUrl = peerUrlOf(name);
    this.#join(name, peerUrl, this.#world.timeline.nowMs + JOIN_MS_MAX);
    const outcome = await by.cluster.memberAdd([peerUrl], isLearner);
    const how = isRefusal(outcome) ? outcome.refused : 'done';
    this.#world.trace.note([10, how.length], () => `${name}  added${isLearner ? ' as learner' : ''}: ${how}`);
  }

  async remove(by: Running, id: NodeId): Promise<void> {
    const outcome = await by.cluster.memberRemove(id);
    const how = isRefusal(outcome) ? outcome.refused : 'done';
    this.#world.trace.note([11, how.length], () => `${this.member(id)?.name}  removed: ${how}`);
  }

  async promote(by: Running, id: NodeId): Promise<void> {
    const outcome = await by.cluster.memberPromote(id);
    const how = isRefusal(outcome) ? outcome.refused : 'done';
    this.#world.trace.note([12, how.length], () => `${this.member(id)?.name}  promoted: ${how}`);
  }

  /** Disarms the space alarms, as an operator would. */
  liftAlarms(): void {
    const { leader } = this;
    if (leader?.replica.cluster.hasAlarm('NOSPACE') !== true) {
      return;
    }
    void leader.cluster.alarm({ action: 'deactivate', memberId: 0, alarm: 'NOSPACE' });
  }

  /** Starts the new member as soon as any member knows of it. */
  #join(name: string, peerUrl: string, untilMs: number): void {
    for (const { replica } of this.running) {
      const known = replica.cluster.members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
      if (known === undefined) {
        continue;
      }
      const names = [...this.members.map((member) => member.name), name];
      const flags = [initialClusterFlag(names), '--initial-cluster-state=existing'];
      if (this.member(known.id) === undefined) {
        this.#enlist(known.id, name, flags).start();
      }
      return;
    }
    if (this.#world.timeline.nowMs > untilMs) {
      return;
    }
    this.#world.timeline.after(JOIN_RETRY_MS, () => this.#join(name, peerUrl, untilMs));
  }

  #enlist(id: NodeId, name: string, flags: readonly string[]): Member {
    const member = new Member(id, name, flags, this.#parts);
    this.members.push(member);
    this.#onMember(member);
    return member;
  }

  /** Handles the errors that may legitimately stop a member; any other is a bug. */
  #fatal(member: Member, error: unknown): void {
    if (error instanceof CorruptFile && member.isUnderRepair) {
      return;
    }
    if (error instanceof CorruptFile && member.isCorrupted) {
      this.#lost.add(member);
      member.isGone = true;
      this.#replace(member);
    } else if (error instanceof Error && /permanently removed/.test(error.message)) {
      member.isGone = true;
    }
    // The peer that it asked has not applied its addition yet, or has applied its removal.
    else if (error instanceof Error && /^Cannot join/.test(error.message)) {
      member.isGone ||= this.leader?.replica.cluster.isRemoved(member.id) === true;
    } else if (!isDiskFault(error)) {
      throw error;
    }
  }

  /** Replaces a member, as the error message instructs the operator. Retries until it succeeds. */
  #replace(member: Member): void {
    const { leader } = this;
    if (leader?.replica.cluster.member(member.id) === undefined && leader !== undefined) {
      this.#lost.delete(member);
      void this.add(leader, false);
      return;
    }
    if (leader !== undefined) {
      void this.remove(leader, member.id);
    }
    this.#world.timeline.after(REPLACE_RETRY_MS, () => this.#replace(member));
  }

  /**
   * With two voters the leader must not be demoted while connections fail: the other voter might never learn that it is
   * a quorum by itself. No store operation does that, and a leader transfers leadership before it is removed.
   */
  get hasTwoVoters(): boolean {
    return this.leader?.replica.raft.inspect.configuration.voters.length === 2;
  }

  /**
   * Whether a member may be lost permanently now: the others have a quorum, and no membership change is in progress.
   */
  get canSpare(): boolean {
    const { leader } = this;
    if (leader === undefined || this.isDamaged) {
      return false;
    }
    const { configuration, log, pendingConfiguration } = leader.replica.raft.inspect;
    const isSettled = configuration.outgoing.length === 0 && log.applied >= pendingConfiguration;
    return isSettled && configuration.voters.length >= 3;
  }
}

const initialClusterFlag = (names: readonly string[]): string =>
  `--initial-cluster=${names.map((name) => `${name}=${peerUrlOf(name)}`)}`;

function isDiskFault(error: unknown): boolean {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  return code === 'EIO' || code === 'ENOSPC';
}
