import { describe, expect, it } from 'vitest';
import {
  type DataDirState,
  describeDataLoss,
  findSurvivors,
  type MemberData,
  type MemberHealth,
  newestSurvivor,
  whyNotRecover,
} from './survivors.ts';

const three = ['store-1', 'store-2', 'store-3'].map((name) => ({ name, clientUrls: [] }));
const data = (term: number, index: number): DataDirState => ({
  kind: 'data',
  term,
  index,
  revision: 5,
  keys: 1,
  members: three,
});
const nothing: DataDirState = { kind: 'nothing' };
const remainsOf = (...held: readonly DataDirState[]): MemberData[] =>
  held.map((each, i) => ({ name: `store-${i + 1}`, dataDir: `/d/${i + 1}`, held: each }));
const heard = (errors: readonly string[]): MemberHealth => ({
  endpoint: 'https://a',
  member: 'store-1',
  leader: false,
  errors,
});
const alone = heard(['etcdserver: no leader']);

describe('whyNotRecover', () => {
  it.each<[string, readonly MemberData[], readonly MemberHealth[], string | undefined]>([
    ['two of three gone', remainsOf(data(1, 1), nothing, nothing), [alone], undefined],
    ['a leader', remainsOf(data(1, 1), nothing, nothing), [heard([])], 'store-1 has a leader'],
    ['a leader with an alarm', remainsOf(data(1, 1), nothing, nothing), [heard(['NOSPACE'])], 'store-1 has a leader'],
    ['two of three stopped', remainsOf(data(1, 1), data(1, 1), nothing), [], 'start them (store-1, store-2)'],
    ['a damaged one', remainsOf(data(1, 1), { kind: 'damaged', problem: 'x' }, nothing), [], undefined],
    ['nothing left', remainsOf(nothing, nothing, nothing), [], 'snapshot restore'],
  ])('%s', (_, remains, said, expected) => {
    const why = whyNotRecover(remains, said, true);
    if (expected === undefined) {
      expect(why).toBeUndefined();
    } else {
      expect(why).toContain(expected);
    }
  });
});

it('the newest has the highest term before the highest index', () => {
  expect(newestSurvivor(findSurvivors(remainsOf(data(2, 90), data(3, 10), data(3, 11))))?.name).toBe('store-3');
});

it('reports whether acknowledged writes can be missing', () => {
  const one = findSurvivors(remainsOf(data(1, 1), nothing, nothing));
  const two = findSurvivors(remainsOf(data(1, 1), data(1, 1), nothing));
  const [newest] = one;
  if (newest === undefined) {
    throw new Error('there is nobody');
  }
  expect(describeDataLoss(newest, one)).toContain('may be missing');
  expect(describeDataLoss(newest, two)).toContain('no acknowledged write is missing');
});
