import type { Random } from '@wherry/daemon';
import { ByteReader, ByteWriter } from '@wherry/formats';
import type { Life, Timeline } from '@wherry/simulation';
import { readMessage, writeMessage } from '../../../../packages/store/src/peer/peer-codec.ts';
import { PeerRequests } from '../../../../packages/store/src/peer/peer-requests.ts';
import type { Message, MessageOf, NodeId } from '../../../../packages/store/src/raft/types.ts';
import type { ClusterState } from '../../../../packages/store/src/replica/cluster-state.ts';
import { removedText } from '../../../../packages/store/src/replica/identity.ts';
import type { PeerEvents, Peers } from '../../../../packages/store/src/replica/peers.ts';
import { Link } from './link.ts';

/** How long messages are still sent to a removed member (`server/peer-hub.ts`). */
const REMOVED_MS = 500;

export interface NetworkFaults {
  /** Chance that a message is lost. */
  readonly loss: number;
  /** Chance that it arrives twice. */
  readonly duplication: number;
  /** Chance that of several entries only the first ones arrive, as if the sender's limits were lower. */
  readonly truncation: number;
  /** Maximum random delay of a message, which causes reordering. */
  readonly delayMsMax: number;
}

export const noFaults: NetworkFaults = { loss: 0, duplication: 0, truncation: 0, delayMsMax: 0.3 };

/** A process's network state, which is lost when it dies. */
interface Host {
  readonly id: NodeId;
  readonly life: Life;
  readonly events: PeerEvents;
  readonly links: Map<NodeId, Link>;
  readonly questions: PeerRequests;
  /** Members that have connected to it, and may not be in its configuration yet. */
  readonly learned: Set<NodeId>;
  cluster: ClusterState;
  answer: ((question: Buffer) => Promise<Buffer>) | undefined;
  /** Snapshots on their way to it. */
  readonly receiving: Set<() => void>;
}

export interface MemberNetwork extends Peers {
  callPeer(member: NodeId, question: Buffer): Promise<Buffer | undefined>;
  answerWith(answer: (question: Buffer) => Promise<Buffer>): void;
}

/** Connections between simulated members. Messages pass through the real codec, and suffer the configured faults. */
export class SimulatedNetwork {
  faults: NetworkFaults = noFaults;
  /** Called for each message sent; false drops it. For checkers and scenarios. */
  onSend: (message: Message) => boolean = () => true;
  readonly #timeline: Timeline;
  readonly #random: Random;
  readonly #hosts = new Map<NodeId, Host>();
  /** Directed: what the first sends does not reach the second. */
  readonly #cuts = new Set<string>();

  constructor(timeline: Timeline, random: Random) {
    this.#timeline = timeline;
    this.#random = random;
  }

  /** Connects a newly started member. */
  join(id: NodeId, life: Life): MemberNetwork {
    let cluster: ClusterState | undefined;
    const own = () => (life.isDead ? undefined : this.#hosts.get(id));
    return {
      start: (events) => {
        const questions = new PeerRequests(life);
        const state = cluster as ClusterState;
        const fresh = { id, life, events, questions, cluster: state, answer: undefined };
        const host: Host = { ...fresh, links: new Map(), learned: new Set(), receiving: new Set() };
        this.#hosts.set(id, host);
        // Breaks any remaining connections to its previous process.
        for (const other of this.#hosts.values()) other.links.get(id)?.break();
        this.#link(host);
      },
      setMembers: (state) => {
        cluster = state;
        const host = own();
        if (host === undefined) return;
        host.cluster = state;
        this.#link(host);
      },
      send: (message) => {
        const host = own();
        if (host?.links.get(message.to)?.isUp !== true) return false;
        this.#carry(message);
        return true;
      },
      sendSnapshot: async (message, chunks) => {
        const host = own();
        return host !== undefined && this.#carrySnapshot(message, chunks);
      },
      callPeer: async (to, question) => {
        const host = own();
        if (host?.links.get(to)?.isUp !== true) return undefined;
        return host.questions.send((number) => this.#question(host, to, number, question));
      },
      answerWith: (answer) => {
        const host = own();
        if (host !== undefined) host.answer = answer;
      },
    };
  }

  /** @param silently the machine died too, so its connections are not closed */
  leave(id: NodeId, silently: boolean): void {
    const host = this.#hosts.get(id);
    this.#hosts.delete(id);
    for (const end of host?.receiving ?? []) end();
    for (const link of host?.links.values() ?? []) link.close();
    if (silently) return;
    for (const other of this.#hosts.values()) {
      const link = other.links.get(id);
      this.#timeline.after(this.#delay(), () => {
        if (!this.#hosts.has(id) && this.#passes(id, other.id)) other.life.happen(() => link?.break());
      });
    }
  }

  /** Drops all messages from `from` to `to`. The connection eventually times out. */
  cut(from: NodeId, to: NodeId): void {
    const way = `${from}>${to}`;
    this.#cuts.add(way);
    this.#timeline.after(50 + this.#random.next() * 4000, () => {
      if (!this.#cuts.has(way)) return;
      for (const [one, other] of [[from, to] as const, [to, from] as const]) {
        const host = this.#hosts.get(one);
        host?.life.happen(() => host.links.get(other)?.break());
      }
    });
  }

  isolate(id: NodeId, others: Iterable<NodeId>): void {
    for (const other of others) {
      if (other === id) continue;
      this.cut(id, other);
      this.cut(other, id);
    }
  }

  heal(): void {
    this.#cuts.clear();
    this.faults = noFaults;
  }

  /** One link to each member, and to each that has connected, as `server/peer-hub.ts` keeps them. */
  #link(host: Host): void {
    for (const id of new Set([...host.cluster.members.map(({ id }) => id), ...host.learned])) {
      if (id === host.id || host.links.has(id) || host.cluster.isRemoved(id)) continue;
      const link = new Link(id, {
        life: host.life,
        reach: () => this.#reach(host.id, id),
        onChange: (up) => this.#changed(host, id, up),
      });
      host.links.set(id, link);
    }
    if ([...host.links.keys()].some((id) => host.cluster.isRemoved(id))) {
      host.life.setTimer(REMOVED_MS, () => this.#cutRemoved(host));
    }
  }

  /** A removed member that reconnects is told that it was removed. */
  #cutRemoved(host: Host): void {
    for (const [id, link] of host.links) {
      if (!host.cluster.isRemoved(id)) continue;
      link.close();
      host.links.delete(id);
      const other = this.#hosts.get(id);
      if (this.#passes(host.id, id)) other?.life.happen(() => other.links.get(host.id)?.break());
    }
  }

  #changed(host: Host, to: NodeId, up: boolean): void {
    if (!up) host.questions.failAll();
    const other = this.#hosts.get(to);
    if (up && other?.cluster.isRemoved(host.id) === true) {
      host.events.rejected(removedText(host.id));
      return;
    }
    if (up && other?.learned.has(host.id) === false) {
      other.learned.add(host.id);
      this.#link(other);
    }
    host.events.connection(to, up);
  }

  #reach(from: NodeId, to: NodeId): { readonly answers: boolean; readonly afterMs: number } {
    const open = this.#passes(from, to) && this.#passes(to, from);
    const other = this.#hosts.get(to);
    // A closed port refuses at once; an unreachable or paused peer costs the connect timeout.
    const afterMs = !open || other?.life.isRunning === false ? 2000 : 3 * this.#delay();
    return { answers: open && other?.life.isRunning === true, afterMs };
  }

  #carry(message: Message): void {
    if (!this.onSend(message)) return;
    const { loss, duplication } = this.faults;
    if (loss > 0 && this.#random.next() < loss) return;
    const writer = new ByteWriter();
    writeMessage(writer, this.#truncated(message));
    const bytes = writer.finish();
    // TCP never duplicates messages. Raft must tolerate duplicates anyway, but a duplicated proposal would be applied
    // twice.
    const isDoubled = message.kind !== 'propose' && duplication > 0 && this.#random.next() < duplication;
    for (let copies = isDoubled ? 2 : 1; copies > 0; copies--) {
      this.#deliver(message.from, message.to, ({ events }) => events.message(readMessage(new ByteReader(bytes))));
    }
  }

  #truncated(message: Message): Message {
    if (message.kind !== 'appendEntries' || message.entries.length < 2) return message;
    const { truncation } = this.faults;
    if (truncation === 0 || this.#random.next() >= truncation) return message;
    const entries = message.entries.slice(0, 1 + this.#random.integer(message.entries.length - 1));
    const commit = Math.min(message.commit, message.prevIndex + entries.length) as typeof message.commit;
    return { ...message, entries, commit };
  }

  async #carrySnapshot(message: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<boolean> {
    const held: Buffer[] = [];
    for await (const chunk of chunks) held.push(Buffer.from(chunk));
    return new Promise((resolve) => {
      const lost = !this.onSend(message) || this.#random.next() < this.faults.loss;
      this.#timeline.after(5 * this.#delay(), () => {
        const host = this.#hosts.get(message.to);
        if (lost || host === undefined || !this.#passes(message.from, message.to)) return resolve(false);
        const end = () => resolve(false);
        host.receiving.add(end);
        const done = (delivered: boolean) => {
          host.receiving.delete(end);
          resolve(delivered);
        };
        host.life.happen(() => {
          // A receiver that is busy with another one refuses.
          host.events.snapshot(message, iterate(held)).then(
            () => done(true),
            () => done(false),
          );
        });
      });
    });
  }

  #question(host: Host, to: NodeId, number: number, question: Buffer): void {
    this.#deliver(host.id, to, ({ answer }) => {
      answer?.(question).then((bytes) => {
        this.#deliver(to, host.id, (asker) => {
          // The response uses the request's connection.
          if (asker === host) host.questions.resolve(number, bytes);
        });
      });
    });
  }

  #deliver(from: NodeId, to: NodeId, arrive: (host: Host) => void): void {
    this.#timeline.after(this.#delay(), () => {
      const host = this.#hosts.get(to);
      if (host !== undefined && this.#passes(from, to)) host.life.happen(() => arrive(host));
    });
  }

  #passes(from: NodeId, to: NodeId): boolean {
    return this.#cuts.size === 0 || !this.#cuts.has(`${from}>${to}`);
  }

  #delay(): number {
    return 0.05 + this.#random.next() * this.faults.delayMsMax;
  }
}

async function* iterate(chunks: readonly Buffer[]): AsyncIterable<Buffer> {
  for (const chunk of chunks) yield chunk;
}
