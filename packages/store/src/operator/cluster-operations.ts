import { didYouMean } from '@wherry/formats';
import { CallFailed } from '../etcd/client/errors.ts';
import {
  type AlarmMember,
  type AlarmRequest,
  alarmRequest,
  alarmResponse,
  empty,
  grpcStatusResponse,
  hashRequest,
  hashResponse,
  type MemberMessage,
  memberAddRequest,
  memberAddResponse,
  memberIdRequest,
  memberListRequest,
  membersResponse,
  memberUpdateRequest,
  nothing,
} from '../etcd/protocol/codecs.ts';
import { storeErrors } from '../schema/errors.ts';
import { compactRequest, compactResponse, rangeRequest, rangeResponse } from '../schema/kv-codecs.ts';
import type { MemberId } from '../schema/messages.ts';
import type { Channel } from './machine.ts';
import type { OperationOf } from './operations.ts';

type MemberOperation = OperationOf<'memberList' | 'memberAdd' | 'memberRemove' | 'memberUpdate' | 'memberPromote'>;

/** This timeout covers a member that is paused after the connection was made. */
const STATUS_MS_MAX = 5_000;

/** Formats an ID as etcdctl does. */
const hex = (id: MemberId): string => BigInt.asUintN(64, BigInt(id)).toString(16);

function withHexIds(members: readonly MemberMessage[]): object {
  return { members: members.map((member) => ({ ...member, id: hex(member.id) })) };
}

export async function changeMembers(client: Channel, operation: MemberOperation): Promise<object> {
  const idOf = async (member: string) => findMember(await listMembers(client), member).id;
  switch (operation.kind) {
    case 'memberList':
      return withHexIds(await listMembers(client, operation.isSerializable !== true));
    case 'memberAdd': {
      const { peerUrls, isLearner } = operation;
      const added = await client.unary(
        'Cluster/MemberAdd',
        memberAddRequest,
        { peerUrls, isLearner },
        memberAddResponse,
      );
      return { ...withHexIds(added.members), added: hex(added.member.id) };
    }
    case 'memberRemove':
    case 'memberPromote': {
      const method = operation.kind === 'memberRemove' ? 'Cluster/MemberRemove' : 'Cluster/MemberPromote';
      const request = { id: await idOf(operation.member) };
      return withHexIds((await client.unary(method, memberIdRequest, request, membersResponse)).members);
    }
    case 'memberUpdate': {
      const request = { id: await idOf(operation.member), peerUrls: operation.peerUrls };
      return withHexIds(
        (await client.unary('Cluster/MemberUpdate', memberUpdateRequest, request, membersResponse)).members,
      );
    }
  }
}

/** Lists the active alarms, and disarms them if `disarm` is set. */
export async function alarms(client: Channel, disarm: boolean): Promise<object> {
  const call = (request: AlarmMember & Pick<AlarmRequest, 'action'>) =>
    client.unary('Maintenance/Alarm', alarmRequest, request, alarmResponse);
  const [{ alarms: raised }, members] = await Promise.all([
    call({ action: 'get', memberId: 0, alarm: 'NONE' }),
    listMembers(client),
  ]);
  if (disarm) {
    for (const alarm of raised) {
      await call({ action: 'deactivate', ...alarm });
    }
  }
  const nameOf = (id: MemberId) => members.find((member) => member.id === id)?.name ?? hex(id);
  return { alarms: raised.map(({ memberId, alarm }: AlarmMember) => ({ member: nameOf(memberId), alarm })) };
}

/**
 * Compacts physically.
 * @param wanted defaults to the current revision
 */
export async function compact(client: Channel, wanted: number | undefined): Promise<object> {
  const revision = wanted ?? (await clusterRevision(client));
  await client.unary('KV/Compact', compactRequest, { revision, physical: true }, compactResponse);
  return { revision };
}

/** A linearizable read: it returns once this member has applied every acknowledged write, which needs a majority. */
export async function clusterRevision(client: Channel, signal?: AbortSignal): Promise<number> {
  return (await client.unary('KV/Range', rangeRequest, { key: '/', countOnly: true }, rangeResponse, signal)).revision;
}

/** The leader of the newest term or, without a leader, the member with the highest revision. */
export async function mostCurrentMember(clients: readonly Channel[]): Promise<Channel> {
  const { members } = await statusOfAll(clients);
  const answered = members.flatMap((member) => ('error' in member ? [] : [member]));
  const leaders = answered.filter(({ leader }) => leader).toSorted((a, b) => b.raftTerm - a.raftTerm);
  const best = leaders[0] ?? answered.toSorted((a, b) => b.revision - a.revision)[0];
  const client = clients.find(({ url }) => url === best?.endpoint);
  if (client !== undefined) {
    return client;
  }
  const errors = members.flatMap((member) => ('error' in member ? [member.error] : []));
  throw new Error(`No member of the store answers: ${errors.join('; ')}`);
}

/** The status that each endpoint reports. */
export async function statusOfAll(clients: readonly Channel[]) {
  const members = await callEach(clients, async (client) => {
    const timeout = client.timeout(STATUS_MS_MAX);
    const [status, list] = await Promise.all([
      client.unary('Maintenance/Status', nothing, {}, grpcStatusResponse, timeout),
      client.unary('Cluster/MemberList', memberListRequest, { linearizable: false }, membersResponse, timeout),
    ]).catch((error: unknown) => {
      throw timeout.aborted ? new CallFailed(0, `${client.url} did not answer in ${STATUS_MS_MAX} ms`) : error;
    });
    const own = list.members.find(({ clientUrls }) => clientUrls.includes(client.url));
    const errors = status.errors.map((error) => error.replace(/^memberID:\d+ alarm:(\w+) $/, '$1'));
    return { member: own?.name ?? '', ...status, errors, leader: status.leader === own?.id };
  });
  return { members };
}

/** Hashes each endpoint at the newest revision that all have, so that results are comparable during writes. */
export async function hashOfAll(clients: readonly Channel[]): Promise<object> {
  const statuses = await callEach(clients, (client) =>
    client.unary('Maintenance/Status', nothing, {}, grpcStatusResponse),
  );
  const revisions = statuses.flatMap((status) => ('error' in status ? [] : [status.revision]));
  if (revisions.length === 0) {
    return { members: statuses };
  }
  const revision = Math.min(...revisions);
  const members = await callEach(clients, async (client) => {
    const { hash, compactRevision } = await client.unary('Maintenance/HashKV', hashRequest, { revision }, hashResponse);
    return { hash, compactRevision, revision };
  });
  return { members };
}

/** Defragments one member after the other, because a member serves no clients meanwhile. */
export async function defragmentAll(clients: readonly Channel[]): Promise<object> {
  const defragment = async (client: Channel) => {
    const status = () => client.unary('Maintenance/Status', nothing, {}, grpcStatusResponse);
    const before = await status();
    await client.unary('Maintenance/Defragment', nothing, {}, empty);
    return { beforeBytes: before.dbSizeBytes, afterBytes: (await status()).dbSizeBytes };
  };
  const { members: statuses } = await statusOfAll(clients);
  const members: object[] = [];
  for (const [index, client] of clients.entries()) {
    const status = statuses[index];
    // A member that is paused would hold up the others for ever.
    if (status !== undefined && 'error' in status) {
      members.push(status);
    } else {
      members.push(...(await callEach([client], defragment)));
    }
  }
  return { members };
}

/** Calls every endpoint. A failed call yields its error instead of a result. */
function callEach<T extends object>(clients: readonly Channel[], call: (client: Channel) => Promise<T>) {
  return Promise.all(
    clients.map(async (client) => {
      try {
        return { endpoint: client.url, ...(await call(client)) };
      } catch (error) {
        if (!(error instanceof CallFailed)) {
          throw error;
        }
        return { endpoint: client.url, error: error.message };
      }
    }),
  );
}

/** Finds the leader and transfers leadership to `member`. */
export async function moveLeader(clients: readonly Channel[], member: string): Promise<object> {
  return callLeader(clients, async (client) => {
    const { id, name } = findMember(await listMembers(client), member);
    await client.unary('Maintenance/MoveLeader', memberIdRequest, { id }, empty);
    return { leader: name };
  });
}

/** Tries the endpoints in order, skipping those that are unreachable or not the leader. Any other error is final. */
export async function callLeader(
  clients: readonly Channel[],
  call: (client: Channel) => Promise<object>,
): Promise<object> {
  let last: CallFailed | undefined;
  for (const client of clients) {
    try {
      return await call(client);
    } catch (error) {
      if (!(error instanceof CallFailed)) {
        throw error;
      }
      last = error;
      if (error.code !== 0 && error.message !== storeErrors.notLeader.message) {
        break;
      }
    }
  }
  throw last ?? new Error('no endpoint is given');
}

async function listMembers(client: Channel, linearizable = true): Promise<readonly MemberMessage[]> {
  return (await client.unary('Cluster/MemberList', memberListRequest, { linearizable }, membersResponse)).members;
}

function findMember(members: readonly MemberMessage[], wanted: string): MemberMessage {
  const found = members.find(({ id, name }) => name === wanted || hex(id) === wanted.toLowerCase());
  if (found !== undefined) {
    return found;
  }
  const known = members.map(({ id, name }) => `${name} (${hex(id)})`).join(', ');
  const names = members.map(({ name }) => name);
  throw new Error(`There is no member "${wanted}"${didYouMean(wanted, names) ?? `: there are ${known}`}`);
}
