// `wherry store` in a step of an experiment. Its requests become commands of etcdctl on the machines.

import type { Context } from '@wherry/clusters/home';
import type { StoreAccess } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { replaceFlags } from '@wherry/presets';
import { changeCommand } from './manifests.ts';
import type { ProgramMember } from './members.ts';
import type { Roster } from './roster.ts';
import { ask, etcdctl, membersOfStore, storeHashes, storeStatuses } from './store.ts';

type Request = Parameters<StoreAccess['operateOnStore']>[0];

interface EtcdMember {
  readonly ID: string;
  /** The name of the member's machine. It is absent until the member has started. */
  readonly name?: string;
  readonly peerURLs: readonly string[];
  readonly clientURLs?: readonly string[];
  readonly isLearner?: boolean;
}

const SET_ASIDE = '[ ! -e /var/lib/etcd/member ] || { mv /var/lib/etcd/member "$1"; printf %s "$1"; }';

const hex = (id: string): string => BigInt(id).toString(16);

export async function machinesStoreAccess(context: Context, roster: Roster): Promise<StoreAccess> {
  const daemons = await membersOfStore(roster);
  const peerUrlOf = ({ machine }: ProgramMember): string => `https://${roster.host(machine).address}:2380`;
  const daemonOf = ({ peerURLs }: EtcdMember) => daemons.find((daemon) => peerURLs.includes(peerUrlOf(daemon)));

  /** Only the leader can hand over the leadership, and it is never a learner, which would refuse these requests. */
  async function leader(): Promise<ProgramMember> {
    const leaders = (await roster.members()).filter(({ leader }) => leader).map(({ name }) => name);
    const found = (await membersOfStore(roster)).find(({ name }) => leaders.includes(name));
    if (found === undefined) {
      throw new Failure('No member of the store says that it leads');
    }
    return found;
  }

  const list = async (asked: ProgramMember) =>
    (await ask<{ members: EtcdMember[] }>(roster, asked, ['member', 'list'])).members;

  /** A change that gave up early could still take effect. etcdctl 3.5 cannot print the answer to `promote` as JSON. */
  async function change(...words: string[]) {
    const asked = await leader();
    await etcdctl(roster, asked, ['member', ...words, '--command-timeout=20s', '--write-out=simple']);
    // A leader that has removed itself no longer answers.
    return described(words[0] === 'remove' ? await leader() : asked);
  }

  async function described(asked: ProgramMember) {
    const all = (await list(asked)).map((member) => ({
      id: hex(member.ID),
      name: member.name === undefined ? '' : (daemonOf(member)?.name ?? member.name),
      peerUrls: member.peerURLs,
      clientUrls: member.clientURLs ?? [],
      isLearner: member.isLearner ?? false,
    }));
    return { members: all };
  }

  async function find(given: unknown) {
    const found = (await described(await leader())).members.find(({ id, name }) => id === given || name === given);
    if (found === undefined) {
      throw new Failure(`The store has no member "${given}"`);
    }
    return found;
  }

  async function operateOnStore(request: Request): Promise<object> {
    const urls = String(request['peerUrls']);
    switch (request.kind) {
      case 'status':
        return { members: await storeStatuses(roster) };
      case 'hashKv':
        return { members: await storeHashes(roster) };
      case 'memberList':
        return described(await leader());
      case 'memberAdd': {
        const after = await change('add', 'new', `--peer-urls=${urls}`, `--learner=${request['isLearner']}`);
        return { ...after, added: after.members.find(({ peerUrls }) => peerUrls.join() === urls)?.id };
      }
      case 'memberUpdate':
        return change('update', (await find(request['member'])).id, `--peer-urls=${urls}`);
      case 'memberRemove':
        return change('remove', (await find(request['member'])).id);
      case 'memberPromote':
        return change('promote', (await find(request['member'])).id);
      case 'moveLeader': {
        const { id, name } = await find(request['member']);
        await etcdctl(roster, await leader(), ['move-leader', id]);
        return { leader: name };
      }
      default:
        return refuse();
    }
  }

  /** A new member starts without data, and its flags must name exactly the members that the store has. */
  async function clearSlot(name: string): Promise<string | undefined> {
    const daemon = await roster.program(name);
    if (daemon.state !== 'gone') {
      throw new Failure(`${name} still runs with the data of a former member: "wherry daemon kill ${name}" ends it`);
    }
    const peers = (await list(await leader())).map(
      (member) => `${member.name ?? daemon.machine}=${member.peerURLs[0]}`,
    );
    const aside = `/var/lib/etcd-removed-${context.clock.now()}`;
    const moved = await roster.host(daemon.machine).shells.text(SET_ASIDE, [aside]);
    await changeCommand(roster, daemon, (command) => joining(command, peers));
    return moved === '' ? undefined : `${aside} on ${daemon.machine}`;
  }

  return {
    terminal: context.terminal,
    operate: refuse,
    operateOnStore: async <T>(request: Request) => (await operateOnStore(request)) as T,
    pathOf: refuse,
    commandFor: (words) => `wherry ${words}`,
    // Only the store records who is a member: a kubelet starts every pod that has a manifest.
    slots: () => daemons.map((daemon) => ({ name: daemon.name, peerUrl: peerUrlOf(daemon), isMember: false })),
    recordMembers: async () => undefined,
    withLock: (work) => work(),
    clearSlot,
    saveKeys: refuse,
    printEnvironment: refuse,
    recover: refuse,
    restore: refuse,
  };
}

/** The member that joined last has these flags already, and keeps its pod. */
function joining(command: readonly string[], peers: readonly string[]): readonly string[] {
  const named =
    command
      .find((word) => word.startsWith('--initial-cluster='))
      ?.replace(/^.*?=/, '')
      .split(',') ?? [];
  const isSame = named.toSorted().join() === peers.toSorted().join();
  return replaceFlags(command, [
    `--initial-cluster=${(isSame ? named : peers).join()}`,
    '--initial-cluster-state=existing',
  ]);
}

function refuse(): never {
  throw new Failure('On machines, a step can only use "store status", "hashkv", "move-leader" and "member"');
}
