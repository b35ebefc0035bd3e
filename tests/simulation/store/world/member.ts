import type { Random } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';
import { Life } from '@wherry/simulation';
import type { NodeId } from '../../../../packages/store/src/raft/types.ts';
import { type ReplicaOptions, replicaDefaults } from '../../../../packages/store/src/replica/options.ts';
import { publishAttributes } from '../../../../packages/store/src/replica/publish.ts';
import type { Replica } from '../../../../packages/store/src/replica/replica.ts';
import { handleLeaseRequest, LeaseForwarding } from '../../../../packages/store/src/service/lease-forwarding.ts';
import { MemberOperations } from '../../../../packages/store/src/service/member-operations.ts';
import { Requests } from '../../../../packages/store/src/service/requests.ts';
import { SimulatedDisk } from '../../../../packages/store/src/simulated/simulated-disk.ts';
import { startReplica } from '../../../../packages/store/src/testing/start-replica.ts';
import type { SimulatedNetwork } from './network.ts';

export interface World {
  readonly timeline: Timeline;
  readonly network: SimulatedNetwork;
  readonly random: Random;
  readonly trace: Trace;
  readonly founders: readonly NodeId[];
  readonly options: Pick<ReplicaOptions, 'snapshotCount' | 'keptEntries' | 'preVote' | 'checkQuorum' | 'quotaBytes'>;
  /** Draws the latency of a durable write. */
  readonly diskMs: () => number;
  readonly clockRate: () => number;
}

/** The components of a running member, wired as in `server/store-server.ts`. */
export interface Running {
  readonly life: Life;
  readonly replica: Replica;
  readonly requests: Requests;
  readonly operations: MemberOperations;
}

/** A member across restarts, with its disk. */
export class Member {
  readonly id: NodeId;
  readonly disk: SimulatedDisk;
  readonly name: string;
  life: Life | undefined;
  /** Undefined while it is dead, or starting. */
  running: Running | undefined;
  /** Whether durable data was corrupted, which the member must detect. */
  isCorrupted = false;
  /** Whether it is permanently down. */
  isGone = false;
  onStart: (running: Running) => void = () => undefined;
  onEnd: () => void = () => undefined;
  /** Called when the process exits by itself. */
  onFatal: (error: unknown) => void = () => undefined;
  /** Counts down disk operations, to kill the process in the middle of one. */
  #trap: { left: number; readonly fire: () => void } | undefined;
  readonly #world: World;

  constructor(id: NodeId, name: string, world: World) {
    this.id = id;
    this.name = name;
    this.#world = world;
    this.disk = new SimulatedDisk({
      random: () => world.random.next(),
      delay: () => this.#delay(),
      onOperation: () => this.#operation(),
    });
  }

  start(): void {
    if (this.life !== undefined || this.isGone) return;
    const { timeline, network, random, trace, founders, clockRate, options } = this.#world;
    const life = new Life(timeline, clockRate());
    this.life = life;
    trace.note([1, this.id], () => `${this.name}  starts`);
    const fail = (error: unknown) => {
      if (this.life !== life) return;
      trace.note([2, this.id], () => `${this.name}  ends: ${error instanceof Error ? error.message : error}`);
      this.kill();
      // `onFatal` may throw to end the run, so it must not be called from within the member's code.
      timeline.after(0, () => this.onFatal(error));
    };
    const peers = network.join(this.id, life);
    const identity = { clusterId: 1, memberId: this.id, voters: founders };
    const logger = trace.logger(this.name);
    const parts = { disk: this.disk.mount(), peers, clock: life, random, logger, onFatal: fail };
    const serve = (replica: Replica) => {
      if (this.life !== life) return;
      const requests = new Requests(replica, random);
      const { callPeer } = peers;
      requests.forwardWith(new LeaseForwarding(replica, callPeer));
      const operations = new MemberOperations({ replica, requests, callPeer, clock: life, random });
      peers.answerWith((question) => operations.answer(question) ?? handleLeaseRequest(requests, question));
      const urls = { advertiseClientUrls: [`https://${this.name}:2379`], advertisePeerUrls: [] };
      publishAttributes(replica, life, { name: this.name, ...urls });
      this.running = { life, replica, requests, operations };
      this.onStart(this.running);
    };
    startReplica({ ...replicaDefaults, ...options, ...identity }, parts)
      .then(serve, fail)
      .catch((error: unknown) => timeline.fail(error));
  }

  /**
   * Kills the process.
   * @param power simulates a power loss too, which may drop unsynced data
   */
  kill(power = false): void {
    if (this.life === undefined) return;
    this.life.end();
    this.life = undefined;
    this.running = undefined;
    this.#trap = undefined;
    if (power) this.disk.crash();
    else this.disk.kill();
    this.#world.network.leave(this.id, power);
    this.onEnd();
  }

  /** Calls `fire` at the `count`th operation of the disk from now on, which then does not happen. */
  trap(count: number, fire: () => void): void {
    this.#trap = { left: count, fire };
  }

  untrap(): void {
    this.#trap = undefined;
  }

  /** Flips a durable bit that cannot be mistaken for a torn last write. False if there is none yet. */
  async corrupt(): Promise<boolean> {
    const { random, trace } = this.#world;
    const names = (await this.disk.list()).filter((name) => /\.(wal|snap)$/.test(name)).sort();
    const last = {
      wal: names.findLast((name) => name.endsWith('.wal')),
      snap: names.findLast((name) => name.endsWith('.snap')),
    };
    const name = random.next() < 0.5 ? (last.snap ?? last.wal) : last.wal;
    if (name === undefined) return false;
    const sizeBytes = name === last.snap ? (await this.disk.read(name)).length : this.disk.settledBytes(name);
    if (sizeBytes === 0) return false;
    const offset = random.integer(sizeBytes);
    trace.note([6, offset], () => `${this.name}  loses a bit of ${name} at ${offset}`);
    this.disk.corrupt(name, offset);
    this.isCorrupted = true;
    return true;
  }

  #operation(): void {
    const trap = this.#trap;
    if (trap === undefined || --trap.left > 0) return;
    this.#trap = undefined;
    trap.fire();
  }

  async #delay(): Promise<void> {
    const { life } = this;
    if (life === undefined) return;
    const ms = this.#world.diskMs();
    await new Promise<void>((resolve) => {
      this.#world.timeline.after(ms, () => life.happen(resolve));
    });
  }
}
