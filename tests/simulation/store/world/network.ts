import { FAULT_MS_MAX } from '../../../../packages/daemon/src/faults/fault.ts';
import type { World } from '../../../../packages/simulation/src/process/world.ts';
import { type MessageFaults, RaftMessages } from '../../../../packages/simulation/src/store/messages.ts';
import type { Message, NodeId } from '../../../../packages/store/src/raft/types.ts';
import type { Member } from './member.ts';

/** `delayMsMax` is also the maximum latency of a connection. */
export type NetworkFaults = Omit<MessageFaults, 'reordering'>;

export const noFaults: NetworkFaults = { loss: 0, duplication: 0, truncation: 0, delayMsMax: 0.3 };

/** Every run reorders this share of its messages. */
const REORDERING = 0.25;

/** The conditions of the network between the members, and its partitions. */
export class Conditions {
  readonly messages: RaftMessages;
  readonly members = new Map<NodeId, Member>();
  /** Called for each message sent; false drops it. For checkers and scenarios. */
  onSend: (message: Message) => boolean = () => true;
  readonly #world: World;
  /** Directed: what the first sends does not reach the second. */
  #cuts: (readonly [NodeId, NodeId])[] = [];

  constructor(world: World) {
    this.#world = world;
    this.messages = new RaftMessages(world);
    this.messages.onSend = (message) => this.onSend(message) && !this.#isCut(message.from, message.to);
    world.network.latencyMs = () => 0.05 + world.random.next() * this.messages.faults.delayMsMax;
  }

  set faults(faults: NetworkFaults) {
    this.messages.faults = { ...faults, reordering: REORDERING };
  }

  /** Drops all messages from `from` to `to`, and holds back all other bytes. The connections eventually time out. */
  cut(from: NodeId, to: NodeId): void {
    const sender = this.members.get(from);
    const receiver = this.members.get(to);
    if (sender === undefined || receiver === undefined) {
      return;
    }
    if (!this.#isCut(from, to)) {
      this.#cuts.push([from, to]);
    }
    this.apply(sender);
    this.apply(receiver);
    this.#world.timeline.after(50 + this.#world.random.next() * 4000, () => {
      if (!this.#isCut(from, to)) {
        return;
      }
      sender.disconnect(receiver);
      receiver.disconnect(sender);
    });
  }

  isolate(id: NodeId, others: Iterable<NodeId>): void {
    for (const other of others) {
      if (other === id) {
        continue;
      }
      this.cut(id, other);
      this.cut(other, id);
    }
  }

  heal(): void {
    this.#cuts = [];
    this.faults = noFaults;
    for (const member of this.members.values()) {
      this.apply(member);
    }
  }

  /** Makes the cuts link faults of the member's process. */
  apply({ id, process }: Member): void {
    const registry = process.host?.linkFaults;
    if (registry === undefined) {
      return;
    }
    const former = registry.list();
    const addressOf = (peer: NodeId) => (this.members.get(peer) as Member).address;
    const cutOff = {
      out: this.#cuts.flatMap(([from, to]) => (from === id ? addressOf(to) : [])),
      in: this.#cuts.flatMap(([from, to]) => (to === id ? addressOf(from) : [])),
    };
    // One fault for each direction, since a process takes only so many.
    for (const direction of ['out', 'in'] as const) {
      const peers = cutOff[direction];
      if (peers.length > 0) {
        registry.add({ kind: 'link', peers, directions: [direction], effect: 'cut' }, 'test', FAULT_MS_MAX);
      }
    }
    for (const fault of former) {
      registry.clear(fault.id);
    }
  }

  #isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.some((cut) => cut[0] === from && cut[1] === to);
  }
}
