import { GrpcChannel } from '../../../packages/store/src/etcd/client/channel.ts';
import { nothing } from '../../../packages/store/src/etcd/protocol/codecs.ts';
import { putRequest } from '../../../packages/store/src/schema/kv-codecs.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';
import { interleave, type Row } from '../figures.ts';
import { VALUE } from './h2load.ts';
import { Members, PRIORITY } from './members.ts';
import { tlsOf } from './own-client.ts';
import { storeProgram } from './program.ts';

const REPEATS = 5;
const KEY = Buffer.from('/bench/1');
/** Between attempts at a first write. */
const often = { everyMs: 5 };

/** Three members, both sides from empty folders and started at once. */
export async function coldStart(): Promise<readonly Row[]> {
  // The first run compiles the program.
  await ours();
  const what = '3 stores from empty → first write';
  const series = await interleave(REPEATS, what, ours, theirs);
  const peer = { name: 'etcd', series: series.theirs };
  return [{ number: '2', what, unit: 'ms', ours: series.ours, peer, goal: '≤ 0.35 ×' }];
}

async function ours(): Promise<number> {
  const stores = await StoreProcesses.make(3, [], [...PRIORITY, ...(await storeProgram())]);
  try {
    const startMs = performance.now();
    stores.startAll();
    const client = await stores.client();
    await eventually('a write', () => client.put({ key: KEY, value: VALUE }), often);
    return performance.now() - startMs;
  } finally {
    await stores.close();
  }
}

async function theirs(): Promise<number> {
  const members = await Members.make('etcd', 3);
  const url = `https://127.0.0.1:${members.places[0]?.client}`;
  const tls = await tlsOf(members);
  try {
    const startMs = performance.now();
    members.startAll();
    const write = async () => {
      const client = new GrpcChannel(url, { tls });
      try {
        await client.unary('KV/Put', putRequest, { key: KEY, value: VALUE }, nothing);
      } finally {
        client.close();
      }
    };
    await eventually('a write', write, often);
    return performance.now() - startMs;
  } finally {
    await members.close();
  }
}
