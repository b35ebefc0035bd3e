import { interleave, type Row } from '../figures.ts';
import { h2load, type Shape } from './h2load.ts';
import { Members } from './members.ts';

const REPEATS = 5;
const SECONDS = 3;
const LONG_SECONDS = 600;
const shapes: readonly Shape[] = [
  { clients: 1, streams: 1 },
  { clients: 64, streams: 1 },
  { clients: 16, streams: 16 },
];

/** The worst event loop delay of three members under write load. */
export function loopDelay(): Promise<readonly Row[]> {
  return withOurs(async (members) => {
    const rows: Row[] = [];
    const before = await changes(members);
    for (const shape of shapes) {
      const what = `event-loop delay p99.9, 3 stores, ${shape.clients * shape.streams} puts in flight`;
      const { ours } = await interleave(REPEATS, what, () => delayUnder(members, shape, SECONDS));
      rows.push({ number: '26', what, unit: 'ms', ours, goal: '≤ 10' });
    }
    const spurious = (await changes(members)) - before;
    return [...rows, { number: '26', what: 'elections meanwhile', unit: '', ours: [spurious], goal: '≤ 0' }];
  });
}

/** The event loop delay over a long run. */
export function elections(): Promise<readonly Row[]> {
  return withOurs(async (members) => {
    const before = await changes(members);
    const worstMs = await delayUnder(members, { clients: 16, streams: 4 }, LONG_SECONDS);
    const spurious = (await changes(members)) - before;
    const minutes = LONG_SECONDS / 60;
    return [
      { number: '26', what: `elections in ${minutes} min of puts`, unit: '', ours: [spurious], goal: '≤ 0' },
      { number: '26', what: 'event-loop delay p99.9 meanwhile', unit: 'ms', ours: [worstMs], goal: '≤ 10' },
    ];
  });
}

async function delayUnder(members: Members, shape: Shape, seconds: number): Promise<number> {
  const look = async () => (await members.ask('loop-delay')).map(Number);
  await look();
  await h2load(members, 'Put', shape, seconds);
  return Math.max(...(await look()));
}

async function changes(members: Members): Promise<number> {
  const seen = await members.metric('etcd_server_leader_changes_seen_total');
  return seen.reduce((sum, count) => sum + count, 0);
}

async function withOurs<T>(work: (members: Members) => Promise<T>): Promise<T> {
  const members = await Members.make('wherry', 3);
  try {
    members.startAll();
    await members.leader();
    return await work(members);
  } finally {
    await members.close();
  }
}
