import type { Message, PeerEvents, Peers } from '@wherry/store/member';
import type { World } from '../process/world.ts';
import type { Life } from '../time/life.ts';

/** What TCP never does to a message, and Raft must tolerate anyway. All but `delayMsMax` are chances. */
export interface MessageFaults {
  readonly loss: number;
  readonly duplication: number;
  /** Only the first entries of a message with several arrive, as if the sender's limits were lower. */
  readonly truncation: number;
  /** The message is delayed by up to `delayMsMax`, so that later ones overtake it. */
  readonly reordering: number;
  readonly delayMsMax: number;
}

/** Sees messages and changes nothing. `member` is the object that `wrap` got. */
interface MessageObserver {
  sends(message: Message, member: object): void;
  /** Called just before the member sees it. */
  arrives(message: Message, member: object): void;
}

/** The single Raft messages of a store. It wraps the real transport of each member. */
export class RaftMessages {
  faults: MessageFaults = { loss: 0, duplication: 0, truncation: 0, reordering: 0, delayMsMax: 0 };
  /** Sees each message that a member tries to send; false drops it. */
  onSend: (message: Message) => boolean = () => true;
  /** Gets each message that has reached a member's process, and decides when the member sees it. */
  onArrival: (message: Message, life: Life, deliver: () => void) => void = (_message, _life, deliver) => deliver();
  observer: MessageObserver | undefined;
  readonly #world: World;
  /** The latest process of each member. A delayed message may reach a later process than it was sent to. */
  readonly #receivers = new Map<object, { readonly life: Life; readonly events: PeerEvents }>();

  constructor(world: World) {
    this.#world = world;
  }

  /** @param member the same object for all processes of a member */
  wrap(peers: Peers, member: object, life: Life): Peers {
    /** Tells the observers of a message, and draws whether it is lost. */
    const offer = (message: Message): 'passes' | 'lost' => {
      if (life.isDead) {
        return 'lost';
      }
      this.observer?.sends(message, member);
      if (!this.onSend(message)) {
        return 'lost';
      }
      return this.#draw(this.faults.loss) ? 'lost' : 'passes';
    };
    return {
      setMembers: (cluster) => peers.setMembers(cluster),
      send: (message) => {
        // The sender does not learn of the loss.
        if (offer(message) === 'lost') {
          return true;
        }
        return peers.send(this.#truncated(message));
      },
      sendSnapshot: async (message, chunks) => {
        if (offer(message) === 'lost') {
          return false;
        }
        return peers.sendSnapshot(message, chunks);
      },
      start: (events) => {
        if (!life.isDead) {
          this.#receivers.set(member, { life, events });
        }
        const message = (arrived: Message): void => {
          // A duplicated proposal would be applied twice.
          if (arrived.kind !== 'propose' && this.#draw(this.faults.duplication)) {
            this.#delay(member, arrived);
          }
          if (this.#draw(this.faults.reordering)) {
            this.#delay(member, arrived);
          } else {
            this.onArrival(arrived, life, () => this.#deliver(member, events, arrived));
          }
        };
        peers.start({ ...events, message });
      },
    };
  }

  #delay(member: object, message: Message): void {
    const { timeline, random } = this.#world;
    timeline.after(random.next() * this.faults.delayMsMax, () => {
      const receiver = this.#receivers.get(member);
      receiver?.life.happen(() => this.#deliver(member, receiver.events, message));
    });
  }

  #deliver(member: object, events: PeerEvents, message: Message): void {
    this.observer?.arrives(message, member);
    events.message(message);
  }

  #truncated(message: Message): Message {
    if (message.kind !== 'appendEntries' || message.entries.length < 2) {
      return message;
    }
    if (!this.#draw(this.faults.truncation)) {
      return message;
    }
    const entries = message.entries.slice(0, 1 + this.#world.random.integer(message.entries.length - 1));
    const commit = Math.min(message.commit, message.prevIndex + entries.length) as typeof message.commit;
    return { ...message, entries, commit };
  }

  /** Whether something with this chance happens. A chance of 0 takes no random number. */
  #draw(chance: number): boolean {
    return chance > 0 && this.#world.random.next() < chance;
  }
}
