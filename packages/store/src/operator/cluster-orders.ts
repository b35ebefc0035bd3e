import { CallFailed, type GrpcChannel } from '../client/etcd/channel.ts';
import {
  type AlarmMember,
  type AlarmRequest,
  alarmAnswer,
  alarmRequest,
  empty,
  hashAnswer,
  hashRequest,
  type MemberMessage,
  memberAdded,
  memberAddRequest,
  memberIdRequest,
  memberListRequest,
  membersAnswer,
  memberUpdateRequest,
  nothing,
  statusAnswer,
} from '../grpc/codecs.ts';
import { storeErrors } from '../schema/errors.ts';
import { compactRequest, compactResponse } from '../schema/kv-codecs.ts';
import type { MemberId } from '../schema/messages.ts';
import type { OrderOf } from './orders.ts';

type MemberOrder = OrderOf<'memberList' | 'memberAdd' | 'memberRemove' | 'memberUpdate' | 'memberPromote'>;

/** As etcd shows it. */
const hex = (id: MemberId): string => BigInt.asUintN(64, BigInt(id)).toString(16);

/** Members with their ids as etcd shows them. */
function shown(members: readonly MemberMessage[]): object {
  return { members: members.map((member) => ({ ...member, id: hex(member.id) })) };
}

export async function changeMembers(client: GrpcChannel, order: MemberOrder): Promise<object> {
  const idOf = async (member: string) => memberNamed(await listMembers(client), member).id;
  switch (order.kind) {
    case 'memberList':
      return shown(await listMembers(client));
    case 'memberAdd': {
      const { peerUrls, isLearner } = order;
      const added = await client.unary('Cluster/MemberAdd', memberAddRequest, { peerUrls, isLearner }, memberAdded);
      return { ...shown(added.members), added: hex(added.member.id) };
    }
    case 'memberRemove':
    case 'memberPromote': {
      const method = order.kind === 'memberRemove' ? 'Cluster/MemberRemove' : 'Cluster/MemberPromote';
      const request = { id: await idOf(order.member) };
      return shown((await client.unary(method, memberIdRequest, request, membersAnswer)).members);
    }
    case 'memberUpdate': {
      const request = { id: await idOf(order.member), peerUrls: order.peerUrls };
      return shown((await client.unary('Cluster/MemberUpdate', memberUpdateRequest, request, membersAnswer)).members);
    }
  }
}

/** The alarms that are on, or that were and are lifted now. */
export async function alarms(client: GrpcChannel, disarm: boolean): Promise<object> {
  const call = (request: AlarmRequest) => client.unary('Maintenance/Alarm', alarmRequest, request, alarmAnswer);
  const [{ alarms: raised }, members] = await Promise.all([
    call({ action: 'get', memberId: 0, alarm: 'NONE' }),
    listMembers(client),
  ]);
  if (disarm) for (const alarm of raised) await call({ action: 'deactivate', ...alarm });
  const nameOf = (id: number) => members.find((member) => member.id === id)?.name ?? id.toString(16);
  return { alarms: raised.map(({ memberId, alarm }: AlarmMember) => ({ member: nameOf(memberId), alarm })) };
}

/** Resolves when the room is free again. @param revision the present one when there is none */
export async function compact(client: GrpcChannel, wanted: number | undefined): Promise<object> {
  const revision = wanted ?? (await client.unary('Maintenance/Status', nothing, {}, statusAnswer)).revision;
  await client.unary('KV/Compact', compactRequest, { revision, physical: true }, compactResponse);
  return { revision };
}

/** Each endpoint's own view. */
export async function statusOfAll(clients: readonly GrpcChannel[]): Promise<object> {
  const members = await askEach(clients, async (client) => {
    const [status, list] = await Promise.all([
      client.unary('Maintenance/Status', nothing, {}, statusAnswer),
      client.unary('Cluster/MemberList', memberListRequest, { linearizable: false }, membersAnswer),
    ]);
    const own = list.members.find(({ clientUrls }) => clientUrls.includes(client.url));
    return { member: own?.name ?? '', ...status, leader: status.leader === own?.id };
  });
  return { members };
}

/** Each endpoint's hash at the last revision that all have, so that they can be compared while writes go on. */
export async function hashOfAll(clients: readonly GrpcChannel[]): Promise<object> {
  const statuses = await askEach(clients, (client) => client.unary('Maintenance/Status', nothing, {}, statusAnswer));
  const revisions = statuses.flatMap((status) => ('error' in status ? [] : [status.revision]));
  if (revisions.length === 0) return { members: statuses };
  const revision = Math.min(...revisions);
  const members = await askEach(clients, async (client) => {
    const { hash, compactRevision } = await client.unary('Maintenance/HashKV', hashRequest, { revision }, hashAnswer);
    return { hash, compactRevision, revision };
  });
  return { members };
}

/** An endpoint that does not answer says why. */
function askEach<T extends object>(clients: readonly GrpcChannel[], ask: (client: GrpcChannel) => Promise<T>) {
  return Promise.all(
    clients.map(async (client) => {
      try {
        return { endpoint: client.url, ...(await ask(client)) };
      } catch (error) {
        if (!(error instanceof CallFailed)) throw error;
        return { endpoint: client.url, error: error.message };
      }
    }),
  );
}

/** Only the member that leads can hand leadership over: it is looked for. */
export async function moveLeader(clients: readonly GrpcChannel[], member: string): Promise<object> {
  return askLeader(clients, async (client) => {
    const { id, name } = memberNamed(await listMembers(client), member);
    await client.unary('Maintenance/MoveLeader', memberIdRequest, { id }, empty);
    return { leader: name };
  });
}

/** Asks one member after the other until one does not send us on; what it refuses then is final. */
export async function askLeader(
  clients: readonly GrpcChannel[],
  ask: (client: GrpcChannel) => Promise<object>,
): Promise<object> {
  let last: CallFailed | undefined;
  for (const client of clients) {
    try {
      return await ask(client);
    } catch (error) {
      if (!(error instanceof CallFailed)) throw error;
      last = error;
      if (error.code !== 0 && error.message !== storeErrors.notLeader.message) break;
    }
  }
  throw last ?? new Error('no endpoint is given');
}

async function listMembers(client: GrpcChannel): Promise<readonly MemberMessage[]> {
  return (await client.unary('Cluster/MemberList', memberListRequest, { linearizable: true }, membersAnswer)).members;
}

function memberNamed(members: readonly MemberMessage[], wanted: string): MemberMessage {
  const found = members.find(({ id, name }) => name === wanted || hex(id) === wanted.toLowerCase());
  if (found !== undefined) return found;
  const known = members.map(({ id, name }) => `${name} (${hex(id)})`).join(', ');
  throw new Error(`There is no member "${wanted}": there are ${known}`);
}
