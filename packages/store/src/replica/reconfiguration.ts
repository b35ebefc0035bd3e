import type { Logger } from '@wherry/daemon';
import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import type { Refusal } from '../mvcc/refusal.ts';
import type { ConfigurationChange, MemberChange, NodeId } from '../raft/types.ts';
import { type ClusterState, type Member, readMany, readMember, writeMany, writeMember } from './cluster-state.ts';
import type { ProposalId } from './command.ts';

/** The content of a configuration entry: the Raft change, and the details of new members. */
export interface Reconfiguration {
  readonly change: ConfigurationChange;
  /** New members only; a promoted or demoted member is already known. */
  readonly added: readonly Member[];
}

/** Takes the place of a command's type byte (`command.ts`), so that the proposal ID is at the same offset. */
const MARK = 0;
const transitions: readonly ConfigurationChange['transition'][] = ['auto', 'jointImplicit', 'jointExplicit'];
const kinds: readonly MemberChange['kind'][] = ['addVoter', 'addLearner', 'remove'];
const leave: Reconfiguration = { change: { transition: 'auto', changes: [] }, added: [] };

export function encodeReconfiguration(proposalId: ProposalId, { change, added }: Reconfiguration): Buffer {
  const writer = new ByteWriter();
  writer.u8(MARK);
  writer.varint(proposalId.memberId);
  writer.varint(proposalId.sequence);
  writer.u8(transitions.indexOf(change.transition));
  writeMany(writer, change.changes, (to, { kind, id }) => {
    to.u8(kinds.indexOf(kind));
    to.varint(id);
  });
  writeMany(writer, added, writeMember);
  return writer.finish();
}

/** @throws MalformedBytes */
export function decodeReconfiguration(data: Buffer): Reconfiguration {
  // The leader proposes an empty entry to leave a joint configuration.
  if (data.length === 0) {
    return leave;
  }
  const reader = new ByteReader(data, 1);
  reader.varint();
  reader.varint();
  const transition = transitions[reader.u8()];
  const changes = readMany(reader, readChange);
  if (transition === undefined) {
    throw new MalformedBytes('unknown transition');
  }
  return { change: { transition, changes }, added: readMany(reader, readMember) };
}

/** Why the change is invalid; undefined if it can be applied. */
export function checkReconfiguration(cluster: ClusterState, { change, added }: Reconfiguration): Refusal | undefined {
  const urls = new Set(cluster.members.flatMap(({ peerUrls }) => peerUrls));
  for (const { id, peerUrls } of added) {
    if (cluster.member(id) !== undefined || cluster.isRemoved(id)) {
      return { refused: 'memberExists' };
    }
    if (peerUrls.some((url) => urls.has(url))) {
      return { refused: 'peerUrlExists' };
    }
  }
  const known = (id: NodeId) => cluster.member(id) !== undefined || added.some((member) => member.id === id);
  return change.changes.every(({ id }) => known(id)) ? undefined : { refused: 'memberNotFound' };
}

/** Applies a change that `checkReconfiguration` accepted. */
export function applyReconfiguration(cluster: ClusterState, { change, added }: Reconfiguration): void {
  for (const member of added) {
    cluster.put(member);
  }
  for (const { kind, id } of change.changes) {
    if (kind === 'remove') {
      cluster.remove(id);
    }
  }
}

export function logReconfiguration(logger: Logger, { change, added }: Reconfiguration): void {
  for (const { id, peerUrls } of added) {
    logger.info({ 'added-peer-id': id.toString(16), 'added-peer-peer-urls': peerUrls }, 'added member');
  }
  for (const { kind, id } of change.changes) {
    if (kind === 'remove') {
      logger.info({ 'removed-remote-peer-id': id.toString(16) }, 'removed member');
    }
  }
}

function readChange(reader: ByteReader): MemberChange {
  const kind = kinds[reader.u8()];
  if (kind === undefined) {
    throw new MalformedBytes('unknown change of a member');
  }
  return { kind, id: reader.varint() as NodeId };
}
