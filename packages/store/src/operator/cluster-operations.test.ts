import { describe, expect, it } from 'vitest';
import { CallFailed } from '../etcd/client/errors.ts';
import { operate } from './operate.ts';

const members = [
  { id: 0xa1, name: 'one', clientUrls: ['m1'] },
  { id: 0xb2, name: 'two', clientUrls: ['m2'] },
];
const usual = {
  'Cluster/MemberList': () => ({ members }),
  'Maintenance/Status': () => ({ revision: 10, raftTerm: 1, errors: [], leader: 0xa1, dbSizeBytes: 100 }),
  'KV/Range': () => ({ revision: 12 }),
};
const fails = (error) => () => Promise.reject(error);
const unreachable = fails(new CallFailed(0, 'connection refused'));

/** Each member is given by its answers. `calls` has those that are not the usual ones. */
async function run(operation, ...answers) {
  const calls: string[] = [];
  const channels = answers.map((own, index) => ({
    url: `m${index + 1}`,
    async unary(method, _codec, request) {
      if (method in usual) {
        return (own[method] ?? usual[method])(request);
      }
      calls.push(`m${index + 1} ${method} ${JSON.stringify(request)}`);
      return own[method]?.(request) ?? { members };
    },
    timeout: () => new AbortController().signal,
    close() {},
  }));
  return { result: await operate({ connect: async () => channels }, operation), calls };
}

it.each([
  ['memberRemove', 'two', 'm1 Cluster/MemberRemove {"id":178}'],
  ['memberPromote', 'B2', 'm1 Cluster/MemberPromote {"id":178}'],
  ['moveLeader', 'two', 'm1 Maintenance/MoveLeader {"id":178}'],
])('%s finds the member %s by its name or its ID', async (kind, member, call) => {
  expect((await run({ kind, member }, {})).calls).toEqual([call]);
});

it('an unknown member is an error that lists the known ones', async () => {
  const error = 'There is no member "seventeen": there are one (a1), two (b2)';
  expect(await run({ kind: 'memberRemove', member: 'seventeen' }, {})).toEqual({ result: { error }, calls: [] });
});

it.each([
  ['is unreachable', new CallFailed(0, 'connection refused'), { leader: 'two' }],
  ['does not lead', new CallFailed(9, 'etcdserver: not leader'), { leader: 'two' }],
  ['refuses', new CallFailed(9, 'etcdserver: bad leader transferee'), { error: 'etcdserver: bad leader transferee' }],
  ['cannot be understood', new Error('malformed'), { error: 'malformed' }],
])('the next endpoint is asked only if that can help: the first %s', async (_, error, result) => {
  const moved = await run({ kind: 'moveLeader', member: 'two' }, { 'Maintenance/MoveLeader': fails(error) }, {});
  expect(moved.result).toEqual(result);
});

it.each([
  ['alarmList', ['get']],
  ['alarmDisarm', ['get', 'deactivate', 'deactivate']],
])('%s names the members that have alarms', async (kind, actions) => {
  const alarms = [0xb2, 0xff].map((memberId) => ({ memberId, alarm: 'NOSPACE' }));
  const { result, calls } = await run({ kind }, { 'Maintenance/Alarm': () => ({ alarms }) });
  expect(result).toEqual({ alarms: ['two', 'ff'].map((member) => ({ member, alarm: 'NOSPACE' })) });
  expect(calls.map((call) => /"action":"(\w+)"/.exec(call)[1])).toEqual(actions);
});

it.each([
  [5, 5],
  [undefined, 12],
])('a compaction to %s compacts to %i', async (wanted, revision) => {
  expect(await run({ kind: 'compact', revision: wanted }, {})).toEqual({
    result: { revision },
    calls: [`m1 KV/Compact {"revision":${revision},"physical":true}`],
  });
});

describe('hashKv', () => {
  const at = (revision) => ({
    'Maintenance/Status': () => ({ revision }),
    'Maintenance/HashKV': (request) => ({ hash: request.revision * 2, compactRevision: 1 }),
  });

  it('hashes at the newest revision that all members have', async () => {
    const { result } = await run({ kind: 'hashKv' }, at(30), at(20));
    const hashed = { hash: 40, compactRevision: 1, revision: 20 };
    expect(result).toEqual({ members: ['m1', 'm2'].map((endpoint) => ({ endpoint, ...hashed })) });
  });

  it('tells why no member answers', async () => {
    expect(await run({ kind: 'hashKv' }, { 'Maintenance/Status': unreachable })).toEqual({
      result: { members: [{ endpoint: 'm1', error: 'connection refused' }] },
      calls: [],
    });
  });
});

it('a defragmentation passes over a member that does not answer', async () => {
  const { result, calls } = await run({ kind: 'defragment' }, { 'Cluster/MemberList': unreachable }, {});
  expect(result.members).toEqual([
    { endpoint: 'm1', error: 'connection refused' },
    { endpoint: 'm2', beforeBytes: 100, afterBytes: 100 },
  ]);
  expect(calls).toEqual(['m2 Maintenance/Defragment {}']);
});
