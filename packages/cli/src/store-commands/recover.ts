import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { resolve } from 'node:path';
import { table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hostPlace } from '../cluster/host-place.ts';
import { clusterLayout } from '../cluster/layout.ts';
import { withLock } from '../cluster/lock.ts';
import { requireConfig } from '../cluster/stored-config.ts';
import type { Context } from '../context.ts';
import { observeDaemons } from '../daemons/records.ts';
import { restartDaemon } from '../daemons/restart.ts';
import { flagOf } from '../daemons/spec.ts';
import { stopDaemon } from '../daemons/stop.ts';
import { knownSpecs } from '../joining/joined-node.ts';
import { type ConnectionFlags, type StoreConnection, storeConnection } from './connection.ts';
import { operate } from './operate.ts';
import { storePlaces, writeMembers } from './places.ts';
import {
  type Heard,
  type Held,
  hasLeader,
  lossOf,
  newestOf,
  type Remains,
  type Survivor,
  survivorsOf,
  whyNotRecover,
} from './survivors.ts';

export interface RecoverFlags extends ConnectionFlags {
  readonly dataDir?: string;
  readonly bumpRevision: number;
  readonly yes?: true;
}

/** Leads through the loss of a majority: what is left, what may be missing, and one member that goes on alone. */
export async function recoverStore(context: Context, flags: RecoverFlags): Promise<void> {
  if (flags.dataDir !== undefined) await recoverDirectory(context, flags, resolve(flags.dataDir));
  else await recoverCluster(context, flags);
}

/** Of a cluster on this machine: all its members' directories can be looked at, and its processes belong to us. */
async function recoverCluster(context: Context, flags: RecoverFlags): Promise<void> {
  const layout = clusterLayout(context.home, flags.name);
  const { etcd } = requireConfig(layout);
  if (etcd !== undefined) {
    throw new Failure(
      `Cluster "${flags.name}" keeps its objects in the etcd at ${etcd.servers.join(', ')}: recover that`,
    );
  }
  const specs = storePlaces(layout);
  const remains = await Promise.all(specs.map((spec) => look(context, flagOf(spec, 'name'), flagOf(spec, 'data-dir'))));
  const heard = await listen(context, storeConnection(context, flags));
  const newest = await decide(context, flags, remains, heard, true);
  await withLock(layout, context.pid, async () => {
    for (const daemon of observeDaemons(layout)) {
      if (daemon.record.spec.kind === 'store' && daemon.state !== 'gone') await stopDaemon(context, daemon);
    }
    await goOnAlone(context, newest, flags.bumpRevision);
    // A member that is added begins with nothing, and what another one had may yet be wanted.
    for (const { name, dataDir } of remains) {
      if (name !== newest.name && existsSync(dataDir)) await rename(dataDir, asideOf(context, dataDir));
    }
    await writeMembers(layout, [newest.name]);
    const [alone] = knownSpecs(layout, hostPlace(context)).filter(({ kind }) => kind === 'store');
    if (alone !== undefined) await restartDaemon(context, layout, alone);
  });
  context.terminal.out(
    `${newest.name} runs alone, and API servers go on with it. One member bears no loss. For each other:`,
  );
  const named = flags.name === 'default' ? '' : ` --name ${flags.name}`;
  for (const spec of specs) {
    if (spec.name === newest.name) continue;
    const peerUrl = flagOf(spec, 'initial-advertise-peer-urls');
    context.terminal.out(`  wherry store member add ${peerUrl}${named} && wherry daemon start ${spec.name}${named}`);
  }
}

/** Of one member of a cluster put together by hand: the others are asked, and its process is the operator's business. */
async function recoverDirectory(context: Context, flags: RecoverFlags, dataDir: string): Promise<void> {
  const { cacert, cert, key } = flags;
  if (cacert === undefined || cert === undefined || key === undefined) {
    throw new Failure('With --data-dir give --cacert, --cert and --key too: the other members are asked first');
  }
  const own = await look(context, '', dataDir);
  const urls = own.held.kind === 'data' ? own.held.members.flatMap(({ clientUrls }) => clientUrls) : [];
  const endpoints = flags.endpoints?.split(',') ?? urls;
  const heard = endpoints.length === 0 ? [] : await listen(context, { endpoints, ca: cacert, cert, key });
  const newest = await decide(context, flags, [own], heard, false);
  await goOnAlone(context, newest, flags.bumpRevision);
  context.terminal.out(
    'Start its member with the flags it had: it is the only one now. Then, for each other: "wherry store member add ' +
      '<peer-url>", and start it with an empty --data-dir and --initial-cluster-state=existing',
  );
}

/** Shows what there is and has it confirmed. @throws Failure if nothing is to be recovered, or nobody agrees */
async function decide(
  context: Context,
  flags: RecoverFlags,
  remains: readonly Remains[],
  heard: readonly Heard[],
  complete: boolean,
): Promise<Survivor> {
  const { terminal } = context;
  terminal.out(table(['MEMBER', 'DATA', 'TERM', 'INDEX', 'REVISION', 'KEYS'], remains.map(rowOf)));
  for (const each of heard) {
    terminal.out(`${each.endpoint}: ${each.error ?? `answers, and has ${hasLeader(each) ? 'a' : 'no'} leader`}`);
  }
  const why = whyNotRecover(remains, heard, complete);
  const survivors = survivorsOf(remains);
  const newest = newestOf(survivors);
  if (why !== undefined || newest === undefined) throw new Failure(`Nothing to recover: ${why}`);
  terminal.out(`\n${newest.name} has the newest data, up to revision ${newest.held.revision}.`);
  terminal.out(`${lossOf(newest, survivors)}.`);
  terminal.out('The other members can never come back with what they have: do this only if they are gone for good.\n');
  if (flags.yes === true) return newest;
  const answer = await terminal.ask(`Make ${newest.name} the only member of a new cluster? (yes/no) `);
  if (answer?.trim().toLowerCase() === 'yes') return newest;
  throw new Failure(answer === undefined ? 'Nobody is here to confirm: add --yes' : 'Nothing was changed');
}

async function look(context: Context, name: string, dataDir: string): Promise<Remains> {
  try {
    const found = await operate<{ empty?: true; member: string }>(context, { kind: 'inspect', dataDir });
    if (found.empty === true) return { name: name || dataDir, dataDir, held: { kind: 'nothing' } };
    const held = { ...(found as unknown as Extract<Held, { kind: 'data' }>), kind: 'data' } as const;
    return { name: found.member || name, dataDir, held };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { name: name || dataDir, dataDir, held: { kind: 'damaged', problem: error.message } };
  }
}

async function listen(context: Context, connection: StoreConnection): Promise<readonly Heard[]> {
  return (await operate<{ members: readonly Heard[] }>(context, { kind: 'status', connection })).members;
}

async function goOnAlone(context: Context, { name, dataDir }: Survivor, bumpRevisions: number): Promise<void> {
  const setAside = asideOf(context, dataDir);
  const order = { kind: 'recover', dataDir, bumpRevisions, setAside };
  const { revision, keys } = await operate<{ revision: number; keys: number }>(context, order);
  context.terminal.out(
    `${name} goes on with ${keys} keys at revision ${revision}; what it was before is in ${setAside}`,
  );
}

const asideOf = (context: Context, dataDir: string): string => `${dataDir}.before-recover-${context.clock.now()}`;

function rowOf({ name, held }: Remains): readonly string[] {
  if (held.kind === 'nothing') return [name, 'gone', '', '', '', ''];
  if (held.kind === 'damaged') return [name, held.problem, '', '', '', ''];
  return [name, 'there', ...[held.term, held.index, held.revision, held.keys].map(String)];
}
