import type { Random } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';
import { createWorld } from '../../../packages/simulation/src/process/world.ts';
import { hashKv } from '../../../packages/store/src/etcd/bolt/kv-hash.ts';
import { range } from '../../../packages/store/src/mvcc/range.ts';
import { isRefusal } from '../../../packages/store/src/mvcc/refusal.ts';
import { membersOf } from '../../../packages/store/src/raft/quorum.ts';
import type { Entry, Message, NodeId } from '../../../packages/store/src/raft/types.ts';
import { decodeCommand } from '../../../packages/store/src/replica/command.ts';
import { History, textOf } from './checkers/history.ts';
import { CLOCK_RATE_MAX, LeaseChecker } from './checkers/lease-checker.ts';
import { checkOperations } from './checkers/operations.ts';
import { RaftChecker } from './checkers/raft-checker.ts';
import { WatchStream } from './checkers/watch-stream.ts';
import { Clients } from './clients.ts';
import { Faults } from './faults.ts';
import { drawProfile, type Profile } from './profile.ts';
import type { Member, Running } from './world/member.ts';
import { Members } from './world/members.ts';
import { Conditions } from './world/network.ts';

/** Interval at which the checkers inspect the members. */
const LOOK_MS = 50;
/** The cluster must converge within this time after the last fault. */
const CONVERGE_MS_MAX = 30_000;
const EVERYTHING = { key: '\0', rangeEnd: '\0' };

export interface SimulationOptions {
  readonly profile?: Partial<Profile>;
  /** Gets each event as a line. */
  readonly print?: (line: string) => void;
}

/** The real store code on a simulated network, disk and clock. The seed determines the whole run. */
export class StoreSimulation {
  readonly profile: Profile;
  readonly timeline: Timeline;
  readonly trace: Trace;
  readonly random: Random;
  readonly network: Conditions;
  readonly history = new History();
  readonly clients: Clients;
  readonly cluster: Members;
  readonly faults: Faults;
  readonly raft: RaftChecker;
  /** False: the message does not arrive. */
  filter: (message: Message) => boolean = () => true;
  readonly #leases: LeaseChecker;
  readonly #streams = new Map<Member, WatchStream>();

  constructor(seed: number, options: SimulationOptions = {}) {
    const world = createWorld({ seed, nextTurn: setImmediate, print: options.print });
    const { timeline, trace, random } = world;
    const { history } = this;
    this.timeline = timeline;
    this.trace = trace;
    this.random = random;
    const profile = { ...drawProfile(random), ...options.profile };
    this.profile = profile;
    this.network = new Conditions(world);
    this.network.faults = profile.network;
    this.network.onSend = (message) => this.#sent(message);
    this.raft = new RaftChecker((entry) => this.#committed(entry));
    this.#leases = new LeaseChecker(() => timeline.nowMs);
    const parts = { timeline, random, trace };
    const { keys, valueBytes, requests } = profile;
    this.clients = new Clients({ ...parts, history, leases: this.#leases, keys, valueBytes, mix: requests });
    const { snapshotCount, keptEntries, clockDrift, preVote, checkQuorum, failures } = profile;
    const memberParts = {
      world,
      network: this.network,
      flags: [
        `--snapshot-count=${snapshotCount}`,
        `--snapshot-catchup-entries=${keptEntries}`,
        `--pre-vote=${preVote}`,
        `--check-quorum=${checkQuorum}`,
        `--failures=${failures}`,
        '--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true',
        '--corrupt-check-time=700ms',
        '--compact-hash-check-time=900ms',
      ],
      diskMs: () => this.#diskMs(),
      clockRate: () => Math.min(CLOCK_RATE_MAX, 1 + (2 * random.next() - 1) * clockDrift),
    };
    this.cluster = new Members(profile.founders, memberParts, (member) => this.#oversee(member));
    const { network, clients, cluster } = this;
    this.faults = new Faults({ ...parts, network, cluster, clients, weights: profile.faults });
  }

  /** Runs under faults, then heals everything and checks what must hold in the end. */
  async run(): Promise<void> {
    const { profile, random, timeline } = this;
    this.start();
    const endMs = timeline.nowMs + profile.seconds * 1000;
    let faultMs = random.next() * profile.faultEveryMs;
    let requestMs = 0;
    while (timeline.nowMs < endMs) {
      await this.advance(Math.max(0, Math.min(faultMs, requestMs) - timeline.nowMs));
      if (timeline.nowMs >= faultMs) {
        this.faults.inject();
        faultMs = timeline.nowMs - Math.log(1 - random.next()) * profile.faultEveryMs;
      }
      if (timeline.nowMs >= requestMs) {
        this.#operate();
        requestMs = timeline.nowMs - Math.log(1 - random.next()) * profile.requestEveryMs;
      }
    }
    await this.finish();
  }

  start(): void {
    for (const member of this.cluster.members) {
      member.start();
    }
  }

  async advance(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= LOOK_MS) {
      await this.timeline.advance(Math.min(left, LOOK_MS));
      this.raft.check();
      const { leader } = this.cluster;
      if (leader?.replica.cluster.hasAlarm('CORRUPT')) {
        throw new Error(`${leader.name} has the CORRUPT alarm`);
      }
      if (leader !== undefined) {
        this.#leases.leads(leader.replica.options.memberId, leader.replica.raft.term);
      }
    }
  }

  /** Ends all faults, then checks that the cluster converges to a state that matches the clients' responses. */
  async finish(): Promise<void> {
    this.faults.end();
    await this.#converge();
    await this.#checkStates();
    checkOperations(this.clients.operations, this.history);
  }

  #operate(): void {
    const { running } = this.cluster;
    const member = running[this.random.integer(running.length)];
    if (member?.life.isRunning === true) {
      this.clients.operate(member);
    }
  }

  #oversee(member: Member): void {
    member.onStart = (running) => {
      if (member.isCorrupted) {
        throw new Error(`${member.name} started from a disk that has lost what was durable`);
      }
      this.raft.started(member.id, running.replica);
      this.#watch(member, running);
    };
    member.onEnd = () => {
      this.raft.ended(member.id);
      this.faults.revive(member);
    };
  }

  #watch(member: Member, { replica }: Running): void {
    const known = this.#streams.get(member);
    const stream = known ?? new WatchStream(member.name, this.history, 2);
    this.#streams.set(member, stream);
    stream.open(
      replica,
      () => this.clients.compacted,
      (error) => this.timeline.fail(error),
    );
  }

  #sent(message: Message): boolean {
    this.raft.sent(message);
    const { kind, from, to, term } = message;
    const nameOf = (id: NodeId) => this.cluster.member(id)?.name;
    this.trace.note(
      [7, from, to, term, kind.length],
      () => `      ${nameOf(from)} → ${nameOf(to)}  ${kind} of term ${term}`,
    );
    if (kind === 'appendEntries' || kind === 'heartbeat') {
      this.#leases.leads(from, term);
    }
    if (kind === 'appendEntries') {
      for (const entry of message.entries) {
        if (entry.term === term) {
          this.#made(from, entry);
        }
      }
    }
    return this.filter(message);
  }

  #made(leader: NodeId, entry: Entry): void {
    const life = this.cluster.member(leader)?.life;
    if (life !== undefined && leaseEndedBy(entry) !== undefined) {
      this.#leases.decided(entry, leader, life);
    }
  }

  #committed(entry: Entry): void {
    const lease = leaseEndedBy(entry);
    if (lease === undefined) {
      return;
    }
    const { leader } = this.cluster;
    // The leader of a single-member cluster never sends the entry.
    if (leader?.replica.raft.term === entry.term) {
      this.#made(leader.replica.options.memberId, entry);
    }
    this.#leases.ended(lease, entry);
  }

  async #converge(): Promise<void> {
    const endMs = this.timeline.nowMs + CONVERGE_MS_MAX;
    let isWritten = false;
    for (;;) {
      await this.advance(200);
      const problem = this.#unsettled() ?? (isWritten ? undefined : 'no write is answered');
      if (problem === undefined) {
        return;
      }
      if (this.timeline.nowMs > endMs) {
        throw new Error(`Not well ${CONVERGE_MS_MAX} ms after the last fault: ${problem}`);
      }
      this.cluster.liftAlarms();
      const { running } = this.cluster;
      const member = running[this.random.integer(running.length)];
      if (member !== undefined && !isWritten) {
        this.clients.put(member, 'end', () => {
          isWritten = true;
        });
      }
    }
  }

  /** The reason why the cluster has not converged yet, if any. */
  #unsettled(): string | undefined {
    const { leader, members } = this.cluster;
    if (leader === undefined) {
      return 'nobody leads';
    }
    if (this.cluster.isDamaged) {
      return 'a lost member is not replaced';
    }
    for (const { id } of leader.replica.cluster.members) {
      const member = members.find((one) => one.id === id);
      if (member?.running === undefined) {
        return `member ${id} does not run`;
      }
      const { applied } = member.running.replica;
      if (applied !== leader.replica.raft.lastIndex) {
        return `member ${id} is at ${applied}`;
      }
    }
    const { size } = leader.replica.mvcc.leases;
    return size > 0 ? `${size} leases do not end` : undefined;
  }

  /** Checks that all members have the same state, and that it matches the history. */
  async #checkStates(): Promise<void> {
    const { leader, members } = this.cluster;
    const ids = leader?.replica.cluster.members.map(({ id }) => id) ?? [];
    const hashes = new Set<string>();
    const configurations = new Set<string>();
    for (const { id, name, running } of members) {
      if (running === undefined || !ids.includes(id)) {
        continue;
      }
      const { mvcc } = running.replica;
      const response = range(mvcc, EVERYTHING);
      if (isRefusal(response)) {
        throw new Error(`${name} cannot be read: ${response.refused}`);
      }
      const held = response.kvs.map((kv) => `${kv.key}=${kv.value} v${kv.version}@${kv.modRevision}`).join(', ');
      const told = textOf(this.history.stateAt(response.revision));
      if (response.revision !== this.history.revision || (held === '' ? 'nothing' : held) !== told) {
        throw new Error(`${name} holds ${held} at ${response.revision}, told was ${told} at ${this.history.revision}`);
      }
      const { configuration } = running.replica.raft.inspect;
      configurations.add(JSON.stringify(configuration));
      if (membersOf(configuration).join() !== ids.join()) {
        throw new Error(`For ${name} the members are ${membersOf(configuration)}, not ${ids}`);
      }
      hashes.add(JSON.stringify(await hashKv(mvcc, 0, async () => undefined)));
    }
    if (configurations.size !== 1) {
      throw new Error(`Members disagree on who votes: ${[...configurations].join(' ')}`);
    }
    if (hashes.size !== 1) {
      throw new Error(`Members have different hashes: ${[...hashes].join(' ')}`);
    }
  }

  #diskMs(): number {
    const { random, faults, profile } = this;
    const isSlow = random.next() < 0.01;
    return (isSlow ? 100 * random.next() : profile.diskMs * (0.1 + random.next())) + random.next() * faults.slowDiskMs;
  }
}

/** The lease that an entry ends, if it is such a command. */
function leaseEndedBy({ data, kind }: Entry): number | undefined {
  if (kind === 'configuration' || data[0] !== LEASE_REVOKE) {
    return undefined;
  }
  const command = decodeCommand(data);
  return command.kind === 'leaseRevoke' ? Number(command.request.id) : undefined;
}

/** Number of that command in the log (`replica/command.ts`). */
const LEASE_REVOKE = 6;
