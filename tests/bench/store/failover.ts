import { kill } from 'node:process';
import { GrpcChannel } from '../../../packages/store/src/etcd/client/channel.ts';
import { nothing } from '../../../packages/store/src/etcd/protocol/codecs.ts';
import { putRequest } from '../../../packages/store/src/schema/kv-codecs.ts';
import { ensureProgram } from '../../harness/debian.ts';
import { succeed } from '../../harness/run.ts';
import type { Row } from '../figures.ts';
import { type MemberPlace, type Members, withBoth } from './members.ts';
import { type Outage, Writing } from './outage.ts';
import { ownClient, tlsOf } from './own-client.ts';

const KILLS = 20;
/** etcd is killed fewer times: each kill costs its request timeout of 7 s. */
const ETCD_KILLS = 8;
const PAUSES = 5;
const HAND_OVERS = 10;
const WRITE_EVERY_MS = 2;
const VALUE = Buffer.from('value');

interface Fault {
  readonly cause: (members: Members, leader: MemberPlace) => Promise<void> | void;
  readonly trials: Readonly<Record<Members['kind'], number>>;
}

type Outages = Readonly<Record<Members['kind'], readonly Outage[]>>;

const killed: Fault = {
  cause: (members, leader) => members.kill(leader),
  trials: { wherry: KILLS, etcd: ETCD_KILLS },
};
const paused: Fault = {
  cause(members, leader) {
    kill(members.pid(leader), 'SIGSTOP');
  },
  trials: { wherry: PAUSES, etcd: PAUSES },
};
const handedOver: Fault = { cause: moveLeader, trials: { wherry: HAND_OVERS, etcd: HAND_OVERS } };

/** The leader is killed, then paused, amid writes. */
export async function failover(): Promise<readonly Row[]> {
  const [kills, pauses] = await outages([killed, paused]);
  const gaps = compare(kills, 'gapMs');
  const worst = {
    ...gaps,
    ours: [Math.max(...gaps.ours)],
    peer: { name: 'etcd', series: [Math.max(...gaps.peer.series)] },
  };
  return [
    { ...gaps, number: '10', what: `leader killed → next acknowledged write, ${KILLS} times`, goal: '' },
    { ...worst, number: '10', what: 'the same, the worst of them', goal: '' },
    {
      ...compare(kills, 'unsettledMs'),
      number: '11',
      what: 'slowest request in flight when the leader is killed',
      goal: '≤ 500',
    },
    {
      ...compare(pauses, 'gapMs'),
      number: '11',
      what: 'leader paused → next acknowledged write',
      goal: '≤ 2,000',
    },
  ];
}

/** The leader is asked to hand over amid writes. */
export async function handOver(): Promise<readonly Row[]> {
  await ensureProgram('etcdctl', 'etcd-client');
  const [moves] = await outages([handedOver]);
  const what = 'leadership handed over: longest time without a write';
  return [{ ...compare(moves, 'gapMs'), number: '11', what, goal: '≤ 10' }];
}

function compare(outages: Outages | undefined, of: keyof Outage) {
  const series = (kind: Members['kind']) => (outages?.[kind] ?? []).map((outage) => outage[of]);
  return { unit: 'ms', ours: series('wherry'), peer: { name: 'etcd', series: series('etcd') } };
}

/** Injects each fault many times, alternating between the stores. Only the store under test receives writes. */
function outages(faults: readonly Fault[]): Promise<readonly Outages[]> {
  return withBoth(3, async (ours, theirs) => {
    const sides = [
      { members: ours, writer: await ownWriter(ours) },
      { members: theirs, writer: await grpcWriter(theirs) },
    ];
    const all: Outages[] = [];
    try {
      for (const { cause, trials } of faults) {
        const found: Record<Members['kind'], Outage[]> = { wherry: [], etcd: [] };
        all.push(found);
        for (let trial = 0; trial < Math.max(trials.wherry, trials.etcd); trial++) {
          for (const { members, writer } of sides) {
            if (trial >= trials[members.kind]) {
              continue;
            }
            const outage = await outageOf(members, writer, cause);
            found[members.kind].push(outage);
            process.stderr.write(`  ${members.kind} ${outage.gapMs.toFixed(0)} ms\n`);
          }
        }
      }
      return all;
    } finally {
      for (const { writer } of sides) {
        await writer.close();
      }
    }
  });
}

async function outageOf(members: Members, { write }: Writer, cause: Fault['cause']): Promise<Outage> {
  const leader = await members.leader();
  const writing = new Writing(write, WRITE_EVERY_MS);
  try {
    return await writing.during(
      () => cause(members, leader),
      () => members.revive(leader),
    );
  } finally {
    writing.stop();
  }
}

interface Writer {
  readonly write: (number: number) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

async function ownWriter(members: Members): Promise<Writer> {
  const client = await ownClient(members);
  return {
    write: (number) => client.put({ key: `/bench/${number % 100}`, value: VALUE }),
    close: () => client.close(),
  };
}

/** Writes to the members round-robin, so that a new leader is found at once. */
async function grpcWriter(members: Members): Promise<Writer> {
  const tls = await tlsOf(members);
  const clients = new Map<MemberPlace, GrpcChannel>();
  const drop = (place: MemberPlace) => {
    clients.get(place)?.close();
    clients.delete(place);
  };
  return {
    async write(number) {
      const place = members.places[number % members.places.length] as MemberPlace;
      const client = clients.get(place) ?? new GrpcChannel(`https://127.0.0.1:${place.client}`, { tls });
      clients.set(place, client);
      try {
        await client.unary('KV/Put', putRequest, { key: Buffer.from(`/bench/${number % 100}`), value: VALUE }, nothing);
      } catch (error) {
        if (client.closed && clients.get(place) === client) {
          drop(place);
        }
        throw error;
      }
    },
    async close() {
      for (const place of [...clients.keys()]) {
        drop(place);
      }
    },
  };
}

/** Uses etcdctl, which works with both stores. */
async function moveLeader(members: Members, leader: MemberPlace): Promise<void> {
  const pki = (file: string) => `${members.folder}/pki/${file}`;
  const flags = [
    `--endpoints=https://127.0.0.1:${leader.client}`,
    `--cacert=${pki('etcd/ca.crt')}`,
    `--cert=${pki('apiserver-etcd-client.crt')}`,
    `--key=${pki('apiserver-etcd-client.key')}`,
  ];
  const environment = { ETCDCTL_API: '3' };
  const list = await succeed('etcdctl', [...flags, 'member', 'list'], { environment });
  const successor = list.split('\n').find((line) => line !== '' && !line.includes(` ${leader.name},`));
  await succeed('etcdctl', [...flags, 'move-leader', successor?.split(',')[0] ?? ''], { environment });
}
