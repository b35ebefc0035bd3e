import type { Random } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';
import { isRefusal, type Refusal } from '../../../packages/store/src/mvcc/refusal.ts';
import type { Command, CommandResponse } from '../../../packages/store/src/replica/command.ts';
import { isStoreErrorKind, storeErrors } from '../../../packages/store/src/schema/errors.ts';
import type { KeyValue, RangeResponse } from '../../../packages/store/src/schema/messages.ts';
import type { Change, History } from './checkers/history.ts';
import { textOf } from './checkers/history.ts';
import type { LeaseChecker } from './checkers/lease-checker.ts';
import type { Operation } from './checkers/operations.ts';
import type { Running } from './world/member.ts';

const EVERYTHING = { key: 'a', rangeEnd: 'z' };
/** The minimum TTL that the store grants. */
const TTL_SECONDS = 2;

export interface ClientParts {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly trace: Trace;
  readonly history: History;
  readonly leases: LeaseChecker;
  readonly keys: number;
  /** Values are padded to this size. */
  readonly valueBytes: number;
  /** The relative weight of each kind of request. */
  readonly mix: Readonly<Record<Kind, number>>;
}

export type Kind = keyof Clients['kinds'];

interface Answer {
  readonly revision: number;
  readonly wrote: boolean;
  readonly check?: (history: History) => string | undefined;
}

/** Sends requests to all members, and records the responses. */
export class Clients {
  readonly operations: Operation[] = [];
  /** The highest revision whose compaction was requested. */
  compacted = 0;
  readonly #parts: ClientParts;
  readonly #sum: number;
  #values = 0;
  #leaseIds = 0;

  constructor(parts: ClientParts) {
    this.#parts = parts;
    this.#sum = Object.values(parts.mix).reduce((sum, weight) => sum + weight, 0);
  }

  readonly kinds = {
    put: (member: Running) => this.put(member),
    delete: (member: Running) => this.#delete(member),
    swap: (member: Running) => this.#swap(member),
    several: (member: Running) => this.#several(member),
    read: (member: Running) => this.#read(member),
    readAll: (member: Running) => this.#readAll(member),
    readPast: (member: Running) => this.#readPast(member),
    compact: (member: Running) => this.#compact(member),
    grant: (member: Running) => this.#grant(member),
    keepAlive: (member: Running) => this.#keepAlive(member),
    revoke: (member: Running) => this.#revoke(member),
  };

  /** Sends a random request to a member. */
  operate(member: Running): void {
    let dice = this.#parts.random.next() * this.#sum;
    for (const [kind, weight] of Object.entries(this.#parts.mix) as [Kind, number][]) {
      dice -= weight;
      if (dice >= 0) {
        continue;
      }
      this.kinds[kind](member);
      return;
    }
  }

  put(member: Running, key = this.#key(), done: () => void = () => undefined): void {
    const value = this.#value();
    const alive = this.#parts.leases.alive;
    const lease = this.#parts.random.next() < 0.5 ? (alive[this.#parts.random.integer(alive.length)] ?? 0) : 0;
    const request = { key, value, lease, prevKv: true };
    this.#command(member, `put ${key}`, value, { kind: 'put', request }, lease, (response) => {
      done();
      const { revision } = response;
      const before = 'prevKv' in response ? response.prevKv : undefined;
      const check = (history: History) => {
        const changes = history.changesAt(revision);
        if (changes.length !== 1 || changes[0]?.key !== key || changes[0].value !== value) {
          return `it is lost, that revision is ${textOf(changes)}`;
        }
        return differs(history.valueAt(key, revision - 1), before);
      };
      return { revision, wrote: true, check };
    });
  }

  #delete(member: Running): void {
    const key = this.#key();
    const command = { kind: 'deleteRange', request: { key, prevKv: true } } as const;
    this.#command(member, `delete ${key}`, undefined, command, 0, (response) => {
      const { revision } = response;
      const [before] = 'prevKvs' in response ? response.prevKvs : [];
      const wrote = before !== undefined;
      const check = (history: History) => {
        const changes = history.changesAt(revision);
        if (wrote && (changes.length !== 1 || changes[0]?.key !== key || changes[0].value !== undefined)) {
          return `it is lost, that revision is ${textOf(changes)}`;
        }
        return differs(history.valueAt(key, wrote ? revision - 1 : revision), before);
      };
      return { revision, wrote, check };
    });
  }

  /** Compare-and-swap on the last seen revision, as the API server writes every object. */
  #swap(member: Running): void {
    const { history, random } = this.#parts;
    const key = this.#key();
    const value = this.#value();
    const seen = history.valueAt(key, history.revision - random.integer(2))?.revision ?? 0;
    const compare = [{ key, target: 'mod', result: 'equal', modRevision: seen }] as const;
    const success = [{ kind: 'put', request: { key, value } }] as const;
    const failure = [{ kind: 'range', request: { key } }] as const;
    const command = { kind: 'txn', request: { compare, success, failure } } as const;
    this.#command(member, `swap ${key}@${seen}`, value, command, 0, (response) => {
      const { revision } = response;
      if (!('succeeded' in response)) {
        throw new Error('A transaction was answered with something else');
      }
      const wrote = response.succeeded;
      const [first] = response.responses;
      const check = (after: History) => {
        const before = after.valueAt(key, wrote ? revision - 1 : revision);
        if (wrote !== ((before?.revision ?? 0) === seen)) {
          return `${wrote}, but the key was ${textOf(before ? [before] : [])}`;
        }
        if (first?.kind === 'range') {
          return differs(before, first.response.kvs[0]);
        }
        return after.changesAt(revision)[0]?.value === value ? undefined : 'it is lost';
      };
      return { revision, wrote, check };
    });
  }

  /** Writes two keys in one transaction. */
  #several(member: Running): void {
    const first = this.#parts.random.integer(this.#parts.keys);
    const keys = [`k${first}`, `k${(first + 1) % this.#parts.keys}`];
    const value = this.#value();
    const success = keys.map((key) => ({ kind: 'put', request: { key, value } }) as const);
    this.#command(member, `put ${keys}`, value, { kind: 'txn', request: { success } }, 0, ({ revision }) => {
      const check = (history: History) => {
        const changes = history.changesAt(revision);
        const whole = changes.length === keys.length && changes.every((change) => change.value === value);
        return whole ? undefined : `it is lost or torn, that revision is ${textOf(changes)}`;
      };
      return { revision, wrote: true, check };
    });
  }

  #read(member: Running): void {
    const key = this.#key();
    this.#range(member, `read ${key}`, { key }, (response) => {
      return (history) => differs(history.valueAt(key, response.revision), response.kvs[0]);
    });
  }

  #readAll(member: Running): void {
    this.#range(member, 'read all', EVERYTHING, ({ revision, kvs }) => {
      return (history) => differ(history.stateAt(revision), kvs);
    });
  }

  #readPast(member: Running): void {
    const { history, random } = this.#parts;
    const revision = Math.max(2, history.revision - random.integer(30));
    if (revision > history.revision) {
      return;
    }
    this.#range(member, `read all at ${revision}`, { ...EVERYTHING, revision }, ({ kvs }) => {
      return (after) => differ(after.stateAt(revision), kvs);
    });
  }

  #compact(member: Running): void {
    const { history, random } = this.#parts;
    const revision = history.revision - random.integer(20);
    if (revision <= this.compacted) {
      return;
    }
    this.compacted = revision;
    const command = { kind: 'compact', request: { revision } } as const;
    this.#command(member, `compact ${revision}`, undefined, command, 0, (response) => {
      return { revision: response.revision, wrote: false };
    });
  }

  #grant(member: Running): void {
    const id = ++this.#leaseIds;
    const startedMs = this.#parts.timeline.nowMs;
    const ttlSeconds = TTL_SECONDS + this.#parts.random.integer(3);
    const operation = this.#begin(`grant lease ${id}`, undefined);
    member.requests.leaseGrant(
      { id, ttlSeconds },
      this.#answer(operation, member, 0, (response) => {
        this.#parts.leases.granted(id, ttlSeconds, startedMs);
        return { revision: response.revision, wrote: false };
      }),
    );
  }

  #keepAlive(member: Running): void {
    const id = this.#anyLease();
    if (id === undefined) {
      return;
    }
    const startedMs = this.#parts.timeline.nowMs;
    const operation = this.#begin(`keep lease ${id}`, undefined);
    member.requests.leaseKeepAlive(
      id,
      this.#answer(operation, member, id, (response) => {
        this.#parts.leases.renewed(id, startedMs);
        return { revision: response.revision, wrote: false };
      }),
    );
  }

  #revoke(member: Running): void {
    const id = this.#anyLease();
    if (id === undefined) {
      return;
    }
    this.#parts.leases.givenUp(id);
    const command = { kind: 'leaseRevoke', request: { id } } as const;
    this.#command(member, `revoke lease ${id}`, undefined, command, id, ({ revision }) => ({ revision, wrote: false }));
  }

  #command(
    member: Running,
    what: string,
    value: string | undefined,
    command: Command,
    lease: number,
    answered: (response: CommandResponse) => Answer,
  ): void {
    const operation = this.#begin(what, value, command);
    member.requests.command(command, undefined, this.#answer(operation, member, lease, answered));
  }

  #range(
    member: Running,
    what: string,
    request: Parameters<Running['requests']['range']>[0],
    checkOf: (response: RangeResponse) => Answer['check'],
  ): void {
    const operation = this.#begin(what, undefined, { kind: 'range', request });
    const { requests } = member;
    requests.range(
      request,
      this.#answer(operation, member, 0, (response: RangeResponse) => {
        const check = checkOf(response);
        return { revision: response.revision, wrote: false, ...(check === undefined ? {} : { check }) };
      }),
    );
  }

  #begin(what: string, value: string | undefined, asked?: Operation['asked']): Operation {
    const startedMs = this.#parts.timeline.nowMs;
    const unknown = { endedMs: undefined, answer: undefined, check: undefined, refused: undefined };
    const operation: Operation = { what, startedMs, value, asked, isOpen: true, revision: 0, wrote: false, ...unknown };
    this.operations.push(operation);
    return operation;
  }

  /** @param lease the lease that the request names, which must exist until its TTL has passed */
  #answer<T extends object>(
    operation: Operation,
    { life, name }: Running,
    lease: number,
    answered: (response: T) => Answer,
  ): (outcome: T | Refusal) => void {
    const { trace, timeline, leases } = this.#parts;
    trace.note([3, operation.startedMs], () => `${name}  < ${operation.what}`);
    const record = (outcome: T | Refusal): void => {
      // A dead process sends no response.
      if (life.isDead) {
        return;
      }
      if (!operation.isOpen) {
        throw new Error(`${operation.what} was answered twice`);
      }
      operation.isOpen = false;
      if (isRefusal(outcome)) {
        const { refused } = outcome;
        trace.note([4, refused.length], () => `${name}  > ${operation.what}: ${refused}`);
        if (isStoreErrorKind(refused) && storeErrors[refused].outcome === 'none') {
          operation.refused = refused;
        }
        if (refused === 'leaseNotFound') {
          leases.missed(lease);
        }
        return;
      }
      Object.assign(operation, answered(outcome), { endedMs: timeline.nowMs, answer: outcome });
      trace.note([5, operation.revision], () => `${name}  > ${operation.what}: ${operation.revision}`);
    };
    // A forwarded request is answered in a promise that nobody awaits.
    return (outcome) => {
      try {
        record(outcome);
      } catch (error) {
        timeline.fail(error);
      }
    };
  }

  #anyLease(): number | undefined {
    const { alive } = this.#parts.leases;
    return alive[this.#parts.random.integer(alive.length)];
  }

  #key(): string {
    return `k${this.#parts.random.integer(this.#parts.keys)}`;
  }

  #value(): string {
    return `v${++this.#values}`.padEnd(this.#parts.valueBytes, '.');
  }
}

/** Describes how a key in a response differs from the history. */
function differs(expected: Change | undefined, seen: KeyValue | undefined): string | undefined {
  const value = seen?.value.toString('latin1');
  if (expected?.value === value && (expected?.revision ?? 0) === (seen?.modRevision ?? 0)) {
    return undefined;
  }
  return `it saw ${value}@${seen?.modRevision}, the key was ${textOf(expected === undefined ? [] : [expected])}`;
}

function differ(expected: readonly Change[], seen: readonly KeyValue[]): string | undefined {
  if (expected.length !== seen.length) {
    return `it saw ${seen.length} keys, there were ${textOf(expected)}`;
  }
  for (const [i, change] of expected.entries()) {
    const problem = differs(change, seen[i]);
    if (problem !== undefined) {
      return problem;
    }
  }
  return undefined;
}
