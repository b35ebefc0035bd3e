import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import type { NodeId } from '../raft/types.ts';

/** A member and its URLs. Its ID does not change with its name or address. */
export interface Member {
  readonly id: NodeId;
  /** Empty for a member that was added but has not started yet. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Empty for a member that has not started yet. */
  readonly clientUrls: readonly string[];
}

const alarmKinds = ['NOSPACE', 'CORRUPT'] as const;
export type AlarmKind = (typeof alarmKinds)[number];

export interface RaisedAlarm {
  readonly memberId: NodeId;
  readonly alarm: AlarmKind;
}

const FORMAT_VERSION = 1;
const ITEMS_MAX = 100_000;

/**
 * Replicated cluster metadata: current and removed members, and active alarms. Which members vote is in the Raft
 * configuration. Upstream's counterpart: etcd, server/etcdserver/api/membership/cluster.go.
 */
export class ClusterState {
  /** --initial-cluster-token, which distinguishes clusters with the same member names. */
  readonly token: string;
  /** The configuration at index 0, needed by any member that replays the log from its start. */
  readonly initialMembers: readonly Member[];
  readonly #members: Map<NodeId, Member>;
  /** IDs are never reused, because messages from a removed member may still be in flight. */
  readonly #removed: Set<NodeId>;
  readonly #alarms: Map<string, RaisedAlarm>;

  constructor(token: string, initialMembers: readonly Member[]) {
    this.token = token;
    this.initialMembers = initialMembers;
    this.#members = new Map(initialMembers.map((member) => [member.id, member]));
    this.#removed = new Set();
    this.#alarms = new Map();
  }

  member(id: NodeId): Member | undefined {
    return this.#members.get(id);
  }

  /** Returns the members sorted by ID. */
  get members(): readonly Member[] {
    return [...this.#members.values()].sort((a, b) => a.id - b.id);
  }

  isRemoved(id: NodeId): boolean {
    return this.#removed.has(id);
  }

  get alarms(): readonly RaisedAlarm[] {
    return [...this.#alarms.values()].sort((a, b) => a.memberId - b.memberId || (a.alarm < b.alarm ? -1 : 1));
  }

  hasAlarm(alarm: AlarmKind): boolean {
    return this.alarms.some((raised) => raised.alarm === alarm);
  }

  isRaised(alarm: RaisedAlarm): boolean {
    return this.#alarms.has(alarmKey(alarm));
  }

  /** Adds or updates a member. */
  put(member: Member): void {
    this.#members.set(member.id, member);
  }

  remove(id: NodeId): void {
    this.#members.delete(id);
    this.#removed.add(id);
    for (const { memberId, alarm } of this.alarms) {
      if (memberId === id) {
        this.lower({ memberId, alarm });
      }
    }
  }

  /** @returns false if the alarm was already raised */
  raise(alarm: RaisedAlarm): boolean {
    const key = alarmKey(alarm);
    if (this.#alarms.has(key)) {
      return false;
    }
    this.#alarms.set(key, alarm);
    return true;
  }

  lower(alarm: RaisedAlarm): boolean {
    return this.#alarms.delete(alarmKey(alarm));
  }

  encode(): Buffer {
    const writer = new ByteWriter();
    writer.u8(FORMAT_VERSION);
    writeText(writer, this.token);
    writeMany(writer, this.initialMembers, writeMember);
    writeMany(writer, this.members, writeMember);
    writeMany(writer, [...this.#removed], (to, id) => to.varint(id));
    writeMany(writer, this.alarms, writeAlarm);
    return writer.finish();
  }

  /** @throws MalformedBytes */
  static decode(bytes: Buffer): ClusterState {
    const reader = new ByteReader(bytes);
    const version = reader.u8();
    if (version !== FORMAT_VERSION) {
      throw new MalformedBytes(`cluster state of format ${version}`);
    }
    const state = new ClusterState(readText(reader), readMany(reader, readMember));
    state.#members.clear();
    for (const member of readMany(reader, readMember)) {
      state.put(member);
    }
    for (const id of readMany(reader, () => reader.varint() as NodeId)) {
      state.#removed.add(id);
    }
    for (const alarm of readMany(reader, readAlarm)) {
      state.raise(alarm);
    }
    return state;
  }
}

export function writeMember(writer: ByteWriter, member: Member): void {
  writer.varint(member.id);
  writeText(writer, member.name);
  writeMany(writer, member.peerUrls, writeText);
  writeMany(writer, member.clientUrls, writeText);
}

/** @throws MalformedBytes */
export function readMember(reader: ByteReader): Member {
  const head = { id: reader.varint() as NodeId, name: readText(reader) };
  return { ...head, peerUrls: readMany(reader, readText), clientUrls: readMany(reader, readText) };
}

export function writeText(writer: ByteWriter, text: string): void {
  writer.string(text);
}

/** @throws MalformedBytes */
export function readText(reader: ByteReader): string {
  return reader.sizedBytes().toString();
}

export function writeMany<T>(
  writer: ByteWriter,
  items: readonly T[],
  writeItem: (writer: ByteWriter, item: T) => void,
): void {
  writer.varint(items.length);
  for (const item of items) {
    writeItem(writer, item);
  }
}

/** @throws MalformedBytes */
export function readMany<T>(reader: ByteReader, readItem: (reader: ByteReader) => T): T[] {
  const count = reader.varint();
  if (count < 0 || count > ITEMS_MAX) {
    throw new MalformedBytes(`${count} items in a list`);
  }
  return Array.from({ length: count }, () => readItem(reader));
}

export function writeAlarm(writer: ByteWriter, { memberId, alarm }: RaisedAlarm): void {
  writer.varint(memberId);
  writer.u8(alarmKinds.indexOf(alarm));
}

/** @throws MalformedBytes */
export function readAlarm(reader: ByteReader): RaisedAlarm {
  const memberId = reader.varint() as NodeId;
  const alarm = alarmKinds[reader.u8()];
  if (alarm === undefined) {
    throw new MalformedBytes('unknown alarm');
  }
  return { memberId, alarm };
}

function alarmKey({ memberId, alarm }: RaisedAlarm): string {
  return `${memberId} ${alarm}`;
}
