import { describe, expect, it } from 'vitest';
import { SimulatedSlabFiles } from '../testing/simulated-slab-files.ts';
import { RaftLog } from './log.ts';
import { NO_MEMBER, votersOnly } from './types.ts';

const snapshot = { index: 0, term: 0, configuration: votersOnly([]) };
const arrived = (lengths) =>
  lengths.map((length, index) => Buffer.alloc(64 << 10, index + 1).subarray(100, 100 + length));
const dataOf = (log) => log.slice(log.firstIndex, log.lastIndex, Infinity).map((entry) => entry.data);

function apply(log, data) {
  log.append(1, data);
  log.persistedTo(log.lastIndex, 1);
  log.commitTo(log.lastIndex);
  log.takeApplicable(Infinity, log.committed);
}

const newLog = (files) =>
  new RaftLog({ snapshot, hardState: { term: 0, vote: NO_MEMBER, commit: 0 }, entries: [] }, files);

it.each([
  ['a shorter log with a later term', 1, 3, true],
  ['a longer log with an earlier term', 9, 1, false],
  ['the same log', 2, 2, true],
  ['a shorter log with the same term', 1, 2, false],
])('a candidate with %s is judged as in Raft §5.4.1', (_, lastIndex, lastTerm, isUpToDate) => {
  const log = newLog();
  log.append(1, Buffer.from('a'));
  log.append(2, Buffer.from('b'));
  expect(log.isUpToDate(lastIndex, lastTerm)).toBe(isUpToDate);
});

describe('the data of applied entries', () => {
  it.each([
    ['small ones share their memory', Array.from({ length: 150 }, () => 300), 48 << 10],
    ['one that arrived in a larger chunk gets its own', [20 << 10], 20 << 10],
  ])('%s', (_, lengths, heldBytes) => {
    const data = arrived(lengths);
    const log = newLog();
    apply(log, data);
    expect(dataOf(log)).toEqual(data);
    const memories = new Set(dataOf(log).map(({ buffer }) => buffer));
    expect([...memories].reduce((sum, { byteLength }) => sum + byteLength, 0)).toBe(heldBytes);
  });

  it('moves to files, which a snapshot removes', async () => {
    const files = new SimulatedSlabFiles();
    const log = newLog(files);
    const data = arrived(Array.from({ length: 10 }, () => 200));
    for (const each of data) await apply(log, [each]);
    expect(files.contents.size).toBe(4);
    expect(dataOf(log)).toEqual(data);
    log.compact({ ...snapshot, index: 10, term: 1 }, 6);
    expect(files.contents.size).toBe(2);
    expect(dataOf(log)).toEqual(data.slice(5));
    log.reset({ ...snapshot, index: 20, term: 1 });
    expect(files.contents.size).toBe(0);
  });
});
