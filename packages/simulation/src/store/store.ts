import type { ApiObject } from '@wherry/api';
import type { InternalsObserver, StoredHistory } from '@wherry/lab';
import { type Operation, operate, raftPage } from '@wherry/store/member';
import type { DaemonSpec } from '../process/process.ts';
import type { World } from '../process/world.ts';
import { clientUrl, storeIp } from './connector.ts';
import { type StoreWrite, WriteFollower } from './history.ts';
import { type MemberPlace, SimulatedMember } from './member.ts';
import { RaftMessages } from './messages.ts';
import { SimulatedOperator } from './operator.ts';
import { RaftChecker } from './raft-checker.ts';

export const CLUSTER_TOKEN = 'wherry-simulated';

/** A member that the cluster has addresses for. */
export interface Slot extends MemberPlace {
  peerUrl: string;
  /** False after its removal from the store. */
  isMember: boolean;
  readonly machine: SimulatedMember;
}

interface StoreHash {
  readonly endpoint: string;
  readonly hash: number;
  readonly compactRevision: number;
  readonly revision: number;
}

/** The store members of a simulated cluster. The methods that return promises complete only while time passes. */
export class SimulatedStore {
  readonly slots: readonly Slot[];
  readonly messages: RaftMessages;
  readonly operator: SimulatedOperator;
  /** Whether a member with an empty disk joins the others, as it must once the members have changed. */
  #joins = false;
  readonly #onChange: () => void;
  readonly #followers = new Set<WriteFollower>();
  #raft: { checker: RaftChecker; readonly report: (problem: string | undefined) => void } | undefined;

  /** @param onChange called when `specs` has another result */
  constructor(world: World, members: number, onChange: () => void) {
    this.#onChange = onChange;
    this.messages = new RaftMessages(world);
    this.operator = new SimulatedOperator(world, async (name) => this.#slot(name).machine.disk);
    this.slots = Array.from({ length: members }, (_, index) => {
      const name = `store-${index + 1}`;
      const machine = new SimulatedMember(world, this.messages);
      machine.onStart = (running) => {
        for (const follower of this.#followers) {
          follower.attach(name, running);
        }
        const problem = this.#raft?.checker.started(running.replica.raft.inspect);
        if (problem !== undefined) {
          this.#raft?.report(problem);
        }
      };
      return {
        name,
        clientUrl: clientUrl(index + 1),
        peerUrl: `https://${storeIp(index + 1)}:2380`,
        isMember: true,
        machine,
      };
    });
  }

  get initialCluster(): string {
    return this.slots.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
  }

  specs(): readonly DaemonSpec[] {
    const cluster = [
      `--initial-cluster=${this.initialCluster}`,
      `--initial-cluster-token=${CLUSTER_TOKEN}`,
      ...(this.#joins ? ['--initial-cluster-state=existing'] : []),
    ];
    return this.slots.filter(({ isMember }) => isMember).map((slot) => slot.machine.spec(slot, cluster));
  }

  /** Whether the member believes so. A paused or cut-off one may be wrong. */
  leads(name: string): boolean {
    return this.#slot(name).machine.running?.replica.isLeader === true;
  }

  /** What a real member answers at `/raft`. Undefined while it is gone or starting. */
  raftPage(name: string): object | undefined {
    const { running } = this.#slot(name).machine;
    return running && raftPage(running.replica);
  }

  /** The unsynced writes of a killed member are kept, lost or torn. */
  powerOff(name: string): void {
    this.#slot(name).machine.disk.crash();
  }

  /** Gives a stopped member an empty disk. */
  loseData(name: string): void {
    const { machine } = this.#slot(name);
    machine.loseData();
    if (machine.id !== undefined) {
      this.#raft?.checker.forget(machine.id);
    }
  }

  /** Gives a stopped member a new peer address without telling the other members. */
  readdress(name: string): void {
    const slot = this.#slot(name);
    slot.peerUrl = slot.peerUrl.replace(/\d+$/, (port) => String(Number(port) + 1));
    this.#onChange();
  }

  setMembers(isMember: (slot: Slot) => boolean): void {
    for (const slot of this.slots) {
      this.#joins ||= slot.isMember !== isMember(slot);
      slot.isMember = isMember(slot);
    }
    this.#onChange();
  }

  /**
   * Makes a new cluster of the stopped members that have a draft from `operator`. The others lose their data.
   * @param revision that of the drafts
   */
  switchToDrafts(revision: number): void {
    const { drafts } = this.operator;
    for (const slot of this.slots) {
      const draft = drafts.get(slot.name);
      slot.isMember = draft !== undefined;
      if (draft === undefined) {
        slot.machine.loseData();
      } else {
        slot.machine.disk = draft;
      }
    }
    for (const follower of this.#followers) {
      follower.restart(revision);
    }
    if (this.#raft !== undefined) {
      this.#raft.checker = new RaftChecker();
    }
    this.#joins = drafts.size < this.slots.length;
    drafts.clear();
    this.#onChange();
  }

  /**
   * Runs an operation of the store's own program.
   * @param request an `Operation`; its connection defaults to all members
   * @throws Error with the program's message
   */
  async operate<T extends object>(
    request: { readonly kind: string },
    endpoints = this.slots.map(({ clientUrl }) => clientUrl),
  ): Promise<T> {
    const connection = { endpoints, ca: '', cert: '', key: '' };
    const result = await operate(this.operator, { connection, ...request } as Operation);
    if ('error' in result) {
      throw new Error(String(result.error));
    }
    return result as T;
  }

  /** Hashes of the members that respond, all at one revision. */
  async hashes(): Promise<readonly StoreHash[]> {
    const { members } = await this.operate<{ members: readonly StoreHash[] }>({ kind: 'hashKv' });
    return members.filter((member) => 'hash' in member);
  }

  /**
   * Objects as the store has them, not an API server's cache.
   * @param path such as `configmaps/default`
   */
  async storedObjects(path: string): Promise<readonly ApiObject[]> {
    const request = { kind: 'readPrefix', prefix: `/registry/${path}/` };
    const { values } = await this.operate<{ values: readonly { value: string; modRevision: number }[] }>(request);
    return values.map(({ value, modRevision }) => {
      const object = JSON.parse(value) as ApiObject;
      return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } };
    });
  }

  /** Implements `Cluster.storedHistory`. */
  storedHistory(prefixes: readonly string[], afterRevision: number): Promise<StoredHistory> {
    const request = { kind: 'readHistory', root: '/registry/', prefixes, afterRevision };
    return this.operate(request);
  }

  /**
   * Reports every write from a revision on, once and in order, before any client can learn of it. Earlier writes are
   * reported at once, unless they are compacted. After a restore or a recovery it continues with the new store.
   * @returns a function that ends this
   */
  followWrites(onWrite: (write: StoreWrite) => void, fromRevision = 1): () => void {
    return this.#follow(new WriteFollower(fromRevision, onWrite));
  }

  /**
   * Reports all that the store has, and then each write as `followWrites` does. After a restore it begins anew.
   * @returns a function that ends this
   */
  followState(observer: Pick<InternalsObserver, 'onState' | 'onWrite'>): () => void {
    const follower = new WriteFollower(
      1,
      (write) => observer.onWrite(write),
      (revision, writes) => observer.onState(revision, writes),
    );
    return this.#follow(follower);
  }

  /**
   * Checks every message and every start of a member against Raft's rules.
   * @param report called for each of them, with the rule that it broke, if any
   * @returns a function that ends this
   */
  checkRaft(report: (problem: string | undefined) => void): () => void {
    const raft = { checker: new RaftChecker(), report };
    const stateOf = (member: object) => (member as SimulatedMember).running?.replica.raft.inspect;
    this.#raft = raft;
    this.messages.observer = {
      sends(message, member) {
        const state = stateOf(member);
        if (state !== undefined) {
          report(raft.checker.sends(message, state));
        }
      },
      arrives(message, member) {
        const state = stateOf(member);
        if (state !== undefined) {
          raft.checker.arrives(message, state);
        }
      },
    };
    return () => {
      this.#raft = undefined;
      this.messages.observer = undefined;
    };
  }

  #follow(follower: WriteFollower): () => void {
    this.#followers.add(follower);
    const revisionOf = ({ machine }: Slot) => machine.running?.replica.mvcc.revision ?? 0;
    for (const { name, machine } of this.slots.toSorted((left, right) => revisionOf(right) - revisionOf(left))) {
      if (machine.running !== undefined) {
        follower.attach(name, machine.running);
      }
    }
    return () => {
      this.#followers.delete(follower);
      follower.stop();
    };
  }

  #slot(name: string): Slot {
    const slot = this.slots.find((each) => each.name === name);
    if (slot === undefined) {
      throw new Error(`${name} is no member of the store`);
    }
    return slot;
  }
}
