import { SimulatedProcess } from '../../../../packages/simulation/src/process/process.ts';
import type { World } from '../../../../packages/simulation/src/process/world.ts';
import { SimulatedMember } from '../../../../packages/simulation/src/store/member.ts';
import type { Life } from '../../../../packages/simulation/src/time/life.ts';
import {
  type ByteStream,
  type RunningMember,
  SimulatedDisk,
  type StorePlatform,
} from '../../../../packages/store/src/index.ts';
import type { NodeId } from '../../../../packages/store/src/raft/types.ts';
import { recordBorders } from '../../../../packages/store/src/testing/record-borders.ts';
import { SimulatedSlabFiles } from '../../../../packages/store/src/testing/simulated-slab-files.ts';
import { isSegmentName } from '../../../../packages/store/src/wal/recovery.ts';
import type { Conditions } from './network.ts';

/** The header, the HardState and the cluster's first state. A segment with no more has nothing to lose. */
const SEGMENT_HEAD_RECORDS_MAX = 3;

export interface MemberParts {
  readonly world: World;
  readonly network: Conditions;
  /** Flags of all members. */
  readonly flags: readonly string[];
  /** Draws the latency of a durable write. */
  readonly diskMs: () => number;
  readonly clockRate: () => number;
}

export interface Running extends RunningMember {
  readonly name: string;
  readonly life: Life;
}

export const peerUrlOf = (name: string): string => `https://${name}:2380`;

/** A member of the simulation, with the faults that only these tests inject. */
export class Member {
  readonly id: NodeId;
  readonly name: string;
  /** Where its peers connect. */
  readonly address: string;
  readonly disk: SimulatedDisk;
  readonly process: SimulatedProcess;
  /** Undefined while it is dead, or starting. */
  running: Running | undefined;
  /** Whether durable data was corrupted, which the member must detect. */
  isCorrupted = false;
  /** Whether a scenario restores its files if it refuses them. */
  isUnderRepair = false;
  /** Whether it is permanently down. */
  isGone = false;
  onStart: (running: Running) => void = () => undefined;
  onEnd: () => void = () => undefined;
  /** Counts down disk operations, to kill the process in the middle of one. */
  #trap: { left: number; readonly fire: () => void } | undefined;
  /** The connections that its process has open, and their addresses. */
  readonly #streams = new Map<ByteStream, string>();
  readonly #parts: MemberParts;

  /** @param flags those that describe the cluster */
  constructor(id: NodeId, name: string, flags: readonly string[], parts: MemberParts) {
    const { world, network } = parts;
    this.id = id;
    this.name = name;
    this.address = `${name}:2380`;
    this.#parts = parts;
    this.disk = new SimulatedDisk({ random: () => world.random.next(), onOperation: () => this.#operation() });
    const machine = new SimulatedMember(world, network.messages);
    machine.disk = this.disk;
    machine.diskMs = parts.diskMs;
    machine.adjust = (platform) => this.#adjust(platform);
    machine.onStart = (running) => {
      this.running = { ...running, name, life: this.life as Life };
      this.onStart(this.running);
    };
    const place = { name, clientUrl: `https://${name}:2379`, peerUrl: peerUrlOf(name) };
    this.process = new SimulatedProcess(world, machine.spec(place, [...parts.flags, ...flags]));
    this.process.onEnd.add(() => {
      this.running = undefined;
      this.#trap = undefined;
      this.#streams.clear();
      this.disk.kill();
      this.onEnd();
    });
    network.members.set(id, this);
  }

  get life(): Life | undefined {
    return this.process.host?.life;
  }

  start(): void {
    if (this.life !== undefined || this.isGone) {
      return;
    }
    const { world, network, clockRate } = this.#parts;
    world.network.setReachable(this.name, true);
    this.process.start(clockRate());
    network.apply(this);
  }

  /**
   * Kills the process.
   * @param power simulates a power loss too, which may drop unsynced data and closes no connection
   */
  kill(power = false): void {
    if (this.life === undefined) {
      return;
    }
    if (power) {
      this.#parts.world.network.setReachable(this.name, false);
    }
    this.process.kill();
    if (power) {
      this.disk.crash();
    }
  }

  /** Its connections to the other time out. */
  disconnect(other: Member): void {
    this.life?.happen(() => {
      for (const [stream, address] of this.#streams) {
        if (address === other.address) {
          stream.destroy();
        }
      }
    });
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
    const { random, trace } = this.#parts.world;
    const names = (await this.disk.list()).filter((name) => /\.(wal|snap)$/.test(name)).sort();
    const last = {
      wal: names.findLast((name) => name.endsWith('.wal')),
      snap: names.findLast((name) => name.endsWith('.snap')),
    };
    const name = random.next() < 0.5 ? (last.snap ?? last.wal) : last.wal;
    if (name === undefined) {
      return false;
    }
    const sizeBytes = name === last.snap ? (await this.disk.read(name)).length : this.disk.settledBytes(name);
    if (sizeBytes === 0) {
      return false;
    }
    const offset = random.integer(sizeBytes);
    trace.note([6, offset], () => `${this.name}  loses a bit of ${name} at ${offset}`);
    this.disk.corrupt(name, offset);
    this.isCorrupted = true;
    return true;
  }

  /** Cuts or zeroes the log at the border of a record, or removes its last segment. False if it has too few records. */
  async loseEndOfLog(): Promise<boolean> {
    const { random, trace } = this.#parts.world;
    const name = (await this.disk.list()).filter(isSegmentName).sort().at(-1);
    // After a power loss the recorded end is behind, until the member has started.
    if (name === undefined || this.running === undefined) {
      return false;
    }
    const settledBytes = this.disk.settledBytes(name);
    const borders = recordBorders(await this.disk.read(name)).filter((offset) => offset < settledBytes);
    if (borders.length <= SEGMENT_HEAD_RECORDS_MAX) {
      return false;
    }
    const offset = borders[random.integer(borders.length)] as number;
    const damage = (['cut', 'zero', 'lose'] as const)[random.integer(3)] ?? 'cut';
    trace.note([8, offset, damage.length], () => `${this.name}  has damage: ${damage} ${name} at ${offset}`);
    this.disk[damage](name, offset);
    this.isCorrupted = true;
    return true;
  }

  #operation(): void {
    const trap = this.#trap;
    if (trap === undefined || --trap.left > 0) {
      return;
    }
    this.#trap = undefined;
    trap.fire();
  }

  /** Moves values to slab files at once, and records the connections. */
  #adjust(platform: StorePlatform): StorePlatform {
    const connect: StorePlatform['peers']['connect'] = (address) => {
      const stream = platform.peers.connect(address);
      this.#streams.set(stream, `${address.host}:${address.port}`);
      stream.on('close', () => this.#streams.delete(stream));
      return stream;
    };
    return {
      ...platform,
      openData: async (dataDir) => ({ ...(await platform.openData(dataDir)), files: new SimulatedSlabFiles() }),
      peers: { ...platform.peers, connect },
    };
  }
}
