import { Raft } from '../raft/raft.ts';
import {
  type Configuration,
  type ConfigurationChange,
  type Entry,
  type HardState,
  type Input,
  type LogIndex,
  type Message,
  NO_MEMBER,
  type NodeId,
  type Output,
  type RaftConfig,
  raftDefaults,
  type SnapshotMeta,
  type Term,
  votersOnly,
} from '../raft/types.ts';

/** A member's durable state. */
interface Disk {
  hardState: HardState;
  snapshot: SnapshotMeta;
  entries: Entry[];
}

/**
 * Raft cores connected in memory. Every output is traced as text, messages wait in `wires` until delivered, and writes
 * are durable at once unless the member is in `slowDisk`.
 */
export class TestCluster {
  readonly members = new Map<NodeId, Raft>();
  readonly disks = new Map<NodeId, Disk>();
  readonly applied = new Map<NodeId, Entry[]>();
  readonly trace: string[] = [];
  readonly cut = new Set<NodeId>();
  /** Members that can send but receive nothing. */
  readonly deaf = new Set<NodeId>();
  readonly slowDisk = new Set<NodeId>();
  readonly reads: string[] = [];
  wires: Message[] = [];
  #held = new Map<NodeId, Output[]>();
  readonly #config: Partial<RaftConfig>;

  constructor(ids: readonly number[], electionTimeouts: readonly number[] = [], config: Partial<RaftConfig> = {}) {
    this.#config = config;
    const voters = ids as NodeId[];
    for (const id of voters) {
      this.join(id, voters);
      this.start(id, electionTimeouts[id - 1] ?? 10 + id);
    }
  }

  /**
   * Creates an empty disk.
   * @param voters the initial configuration
   */
  join(id: NodeId, voters: readonly NodeId[]): void {
    const snapshot = { index: 0 as LogIndex, term: 0 as Term, configuration: votersOnly(voters) };
    const hardState = { term: 0 as Term, vote: NO_MEMBER, commit: 0 as LogIndex };
    this.disks.set(id, { hardState, snapshot, entries: [] });
  }

  /**
   * (Re)starts a member from its disk.
   * @param electionTimeout in ticks, 10 … 19
   */
  start(id: NodeId, electionTimeout: number): void {
    const disk = this.disk(id);
    const random = () => (electionTimeout - 10) / 10;
    this.#held.set(id, []);
    this.applied.set(id, []);
    const config = { ...raftDefaults, ...this.#config, id, random };
    this.members.set(id, new Raft(config, { ...disk, entries: [...disk.entries] }));
    this.turn(id);
  }

  member(id: number): Raft {
    return this.members.get(id as NodeId) as Raft;
  }

  disk(id: number): Disk {
    return this.disks.get(id as NodeId) as Disk;
  }

  input(id: number, input: Input): void {
    this.member(id).step(input);
    this.turn(id as NodeId);
  }

  tick(id: number, count = 1): void {
    for (let i = 0; i < count; i++) {
      this.input(id, { kind: 'tick' });
    }
  }

  propose(id: number, ...texts: readonly string[]): void {
    this.input(id, { kind: 'propose', data: texts.map((text) => Buffer.from(text)) });
  }

  change(id: number, change: ConfigurationChange): void {
    this.input(id, { kind: 'proposeConfiguration', change, data: Buffer.from(JSON.stringify(change)) });
  }

  /**
   * Takes a snapshot at the applied index.
   * @param kept entries to keep before it
   */
  snapshot(id: number, kept: number): void {
    const { log, configuration } = this.member(id).inspect;
    const index = log.applied;
    const snapshot = { index, term: log.termAt(index) ?? (0 as Term), configuration };
    const keepFrom = Math.max(1, index - kept + 1) as LogIndex;
    const disk = this.disk(id);
    disk.snapshot = snapshot;
    disk.entries = disk.entries.filter((entry) => entry.index >= keepFrom);
    this.input(id, { kind: 'snapshotTaken', snapshot, keepFrom });
  }

  /** Delivers messages until none is left. */
  settle(): void {
    while (this.wires.length > 0) {
      this.deliver();
    }
  }

  /** Delivers the messages that are in flight now. */
  deliver(): void {
    const messages = this.wires;
    this.wires = [];
    for (const message of messages) {
      if (this.cut.has(message.from) || this.cut.has(message.to) || !this.members.has(message.to)) {
        continue;
      }
      if (!this.deaf.has(message.to)) {
        this.input(message.to, { kind: 'message', message });
      }
    }
  }

  /** Completes the pending writes of a slow disk. */
  flush(id: number): void {
    const held = this.#held.get(id as NodeId)?.splice(0) ?? [];
    for (const output of held) {
      this.#persist(id as NodeId, output);
    }
    this.turn(id as NodeId);
  }

  appliedText(id: number): string {
    return (this.applied.get(id as NodeId) ?? []).map((entry) => entry.data.toString()).join(' ');
  }

  /** The trace since the last call. */
  transcript(): string[] {
    return this.trace.splice(0);
  }

  turn(id: NodeId): void {
    const raft = this.member(id);
    while (raft.ready) {
      const output = raft.take();
      this.#traceOutput(id, output);
      this.wires.push(...output.sendNow);
      for (const { context, index } of output.reads) {
        this.reads.push(`${id}: ${context} at ${index}`);
      }
      this.applied.get(id)?.push(...output.apply.filter(({ data, kind }) => data.length > 0 && kind === undefined));
      const last = output.apply.at(-1);
      if (last?.kind === 'configuration') {
        raft.step({ kind: 'configure', index: last.index, change: readChange(last) });
        this.trace.push(`${id} configured ${configurationText(raft.inspect.configuration)}`);
      }
      if (this.slowDisk.has(id)) {
        this.#held.get(id)?.push(output);
      } else {
        this.#persist(id, output);
      }
    }
  }

  #persist(id: NodeId, output: Output): void {
    const disk = this.disk(id);
    if (output.install !== undefined) {
      disk.snapshot = output.install;
      disk.entries = [];
    }
    const first = output.entries[0];
    if (first !== undefined) {
      disk.entries = [...disk.entries.filter((entry) => entry.index < first.index), ...output.entries];
    }
    if (output.hardState !== undefined) {
      disk.hardState = output.hardState;
    }
    this.wires.push(...output.sendAfterPersist);
    this.member(id).step({ kind: 'persisted', sequence: output.sequence });
  }

  #traceOutput(id: NodeId, output: Output): void {
    const { hardState, install } = output;
    const trace = (text: string) => this.trace.push(`${id} ${text}`);
    if (install !== undefined) {
      trace(`install ${install.index}`);
    }
    if (hardState !== undefined) {
      trace(`state term=${hardState.term} vote=${hardState.vote} commit=${hardState.commit}`);
    }
    if (output.entries.length > 0) {
      trace(`write ${output.entries.map(entryText).join(' ')}`);
    }
    for (const message of output.sendNow) {
      trace(`send ${messageText(message)}`);
    }
    for (const message of output.sendAfterPersist) {
      trace(`then send ${messageText(message)}`);
    }
    if (output.apply.length > 0) {
      trace(`apply ${output.apply.map(entryText).join(' ')}`);
    }
    for (const { reason } of output.refused) {
      trace(`refuse ${reason}`);
    }
    for (const { context, reason } of output.refusedReads) {
      trace(`refuse read ${context} ${reason}`);
    }
  }
}

function readChange({ data }: Entry): ConfigurationChange {
  return data.length === 0 ? { transition: 'auto', changes: [] } : JSON.parse(data.toString());
}

/** Formats as `(1 2 3)&&(1 2) learners=(4) next=(2) leaves`, omitting empty parts. */
export function configurationText(configuration: Configuration): string {
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration;
  const parts = [`(${voters.join(' ')})${outgoing.length > 0 ? `&&(${outgoing.join(' ')})` : ''}`];
  if (learners.length > 0) {
    parts.push(`learners=(${learners.join(' ')})`);
  }
  if (learnersNext.length > 0) {
    parts.push(`next=(${learnersNext.join(' ')})`);
  }
  if (autoLeave) {
    parts.push('leaves');
  }
  return parts.join(' ');
}

function changeText(change: ConfigurationChange): string {
  const signs = { addVoter: 'v', addLearner: 'l', remove: 'r' };
  const changes = change.changes.map(({ kind, id }) => `${signs[kind]}${id}`).join(',');
  return change.transition === 'auto' ? changes || 'leave' : `${changes}:${change.transition}`;
}

function entryText(entry: Entry): string {
  if (entry.kind === 'configuration') {
    return `${entry.term}/${entry.index}<${changeText(readChange(entry))}>`;
  }
  return `${entry.term}/${entry.index}${entry.data.length > 0 ? `"${entry.data}"` : ''}`;
}

/** Transcripts abbreviate the longer message kinds. */
const shortKinds: Partial<Record<Message['kind'], string>> = {
  requestVote: 'vote',
  requestVoteReply: 'voteReply',
  appendEntries: 'append',
  appendEntriesReply: 'appendReply',
  appendEntriesReject: 'appendReject',
  installSnapshot: 'snapshot',
};

function messageText(message: Message): string {
  const head = `${shortKinds[message.kind] ?? message.kind} to=${message.to} term=${message.term}`;
  switch (message.kind) {
    case 'preVote':
    case 'requestVote':
      return `${head} last=${message.lastTerm}/${message.lastIndex}`;
    case 'preVoteReply':
    case 'requestVoteReply':
      return `${head} ${message.granted ? 'granted' : 'refused'}`;
    case 'appendEntries':
      return `${head} after=${message.prevTerm}/${message.prevIndex} [${message.entries.map(entryText).join(' ')}] commit=${message.commit}`;
    case 'appendEntriesReply':
      return `${head} match=${message.match}`;
    case 'appendEntriesReject':
      return `${head} not=${message.prevIndex} hint=${message.hintTerm}/${message.hintIndex}`;
    case 'heartbeat':
      return `${head} commit=${message.commit} round=${message.round}`;
    case 'heartbeatReply':
      return `${head} round=${message.round}`;
    case 'installSnapshot':
      return `${head} at=${message.snapshot.term}/${message.snapshot.index}`;
    case 'timeoutNow':
    case 'propose':
    case 'readIndex':
    case 'readIndexReply':
      return head;
  }
}
