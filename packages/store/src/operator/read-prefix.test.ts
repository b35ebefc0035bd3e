import { expect, it } from 'vitest';
import { readPrefix } from './read-prefix.ts';

/** A member with these keys, whose revision rises with each read. */
function member(url, keys, { revision = 10, isLeader = false, raftTerm = 1 } = {}) {
  const reads = [];
  const range = ({ key, rangeEnd, limit, revision: asked }) => {
    reads.push(asked);
    const rest = keys.filter((each) => each >= String(key) && each < String(rangeEnd));
    const kvs = rest
      .slice(0, limit)
      .map((each) => ({ key: Buffer.from(each), value: `${url} ${each}`, modRevision: 2 }));
    return { kvs, more: rest.length > limit, revision: revision + reads.length };
  };
  const answers = {
    'Maintenance/Status': () => ({ revision, raftTerm, errors: [], leader: isLeader ? 1 : 2 }),
    'Cluster/MemberList': () => ({ members: [{ id: 1, name: url, clientUrls: [url] }] }),
    'KV/Range': range,
  };
  const unary = async (method, _codec, request) => answers[method](request);
  return { url, reads, unary, timeout: () => new AbortController().signal };
}

it('reads all pages of a prefix at the revision of the first', async () => {
  const keys = Array.from({ length: 2_500 }, (_, index) => `/a/${String(index).padStart(4, '0')}`);
  const only = member('one', [...keys, '/b/other']);
  const { values } = await readPrefix([only], '/a/');
  expect(values.map(({ value }) => value)).toEqual(keys.map((key) => `one ${key}`));
  expect(only.reads).toEqual([0, 11, 11]);
});

it.each([
  ['the leader', [{ revision: 20 }, { isLeader: true }]],
  [
    'the leader of the later term',
    [
      { isLeader: true, revision: 20 },
      { isLeader: true, raftTerm: 2 },
    ],
  ],
  ['the highest revision if none leads', [{}, { revision: 20 }]],
])('asks the member with %s', async (_, states) => {
  const members = states.map((state, index) => member(`m${index}`, ['/a/1'], state));
  expect(await readPrefix(members, '/a/')).toEqual({ values: [{ key: '/a/1', value: 'm1 /a/1', modRevision: 2 }] });
});
