import { interleaveAll, type Row } from '../figures.ts';
import { bareSyncs } from './disk.ts';
import { h2load, type Shape } from './h2load.ts';
import { type Members, withBoth } from './members.ts';
import { ownLoad } from './own-client.ts';

const REPEATS = 5;
const SECONDS = 2;

interface Load {
  readonly number: string;
  readonly method: 'Put' | 'Range';
  readonly shape: Shape;
  /** For the framed protocol, and for gRPC. */
  readonly goals: readonly [string, string];
}

const one: Shape = { clients: 1, streams: 1 };
const sixtyFour: Shape = { clients: 64, streams: 1 };
const many: Shape = { clients: 16, streams: 16 };

/** Durable puts of 256 bytes, one member. */
export const putsOfOne = () =>
  compare(1, [
    { number: '6', method: 'Put', shape: one, goals: ['≥ 1.7 ×', ''] },
    { number: '7', method: 'Put', shape: sixtyFour, goals: ['≥ 2 ×', '≥ 1 ×'] },
    { number: '7', method: 'Put', shape: many, goals: ['≥ 2 ×', ''] },
  ]);

/** Durable puts of 256 bytes, three members. */
export const putsOfThree = () =>
  compare(3, [
    { number: '8', method: 'Put', shape: one, goals: ['≥ 2 ×', ''] },
    { number: '8', method: 'Put', shape: sixtyFour, goals: ['≥ 2 ×', ''] },
    { number: '8', method: 'Put', shape: many, goals: ['≥ 2 ×', ''] },
  ]);

/** Linearizable reads, three members. */
export const readsOfThree = () =>
  compare(3, [
    { number: '9', method: 'Range', shape: one, goals: ['≥ 1.7 ×', ''] },
    { number: '9', method: 'Range', shape: sixtyFour, goals: ['≥ 3 ×', ''] },
  ]);

function compare(count: number, loads: readonly Load[]): Promise<readonly Row[]> {
  return withBoth(count, async (ours, theirs) => {
    const rows: Row[] = [];
    for (const load of loads) {
      rows.push(...(await measure(ours, theirs, load)));
    }
    return rows;
  });
}

async function measure(ours: Members, theirs: Members, load: Load): Promise<readonly Row[]> {
  const { number, method, shape, goals } = load;
  const inFlight = shape.clients * shape.streams;
  const stores = ours.places.length === 1 ? '1 store' : `${ours.places.length} stores`;
  const what = `${method === 'Put' ? 'durable put 256 B' : 'linearizable read'}, ${stores}, ${inFlight} in flight`;
  const bare = method === 'Put' && inFlight === 1;
  const series = await interleaveAll(REPEATS, what, {
    own: () => ownLoad(ours, method, inFlight, SECONDS),
    grpc: () => h2load(ours, method, shape, SECONDS),
    etcd: () => h2load(theirs, method, shape, SECONDS),
    ...(bare ? { disk: async () => bareSyncs(ours, SECONDS) } : {}),
  });
  const peer = { name: 'etcd', series: series.etcd };
  const row = { number, unit: '/s', peer };
  const rows: Row[] = [
    { ...row, what: `${what}, framed protocol`, ours: series.own, goal: goals[0] },
    { ...row, what: `${what}, gRPC`, ours: series.grpc, goal: goals[1] },
  ];
  if (bare) {
    rows.push({ ...row, what: 'the disk alone: one fdatasync after another', ours: series.disk, goal: '' });
  }
  return rows;
}
