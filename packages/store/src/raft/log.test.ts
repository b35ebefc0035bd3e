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
    for (const each of data) {
      await apply(log, [each]);
    }
    expect(files.contents.size).toBe(4);
    expect(dataOf(log)).toEqual(data);
    log.compact({ ...snapshot, index: 10, term: 1 }, 6);
    expect(files.contents.size).toBe(2);
    expect(dataOf(log)).toEqual(data.slice(5));
    log.reset({ ...snapshot, index: 20, term: 1 });
    expect(files.contents.size).toBe(0);
  });
});

const entry = (index, term, kind?) => ({ index, term, data: Buffer.alloc(index), ...(kind && { kind }) });
const termsOf = (log) => log.slice(log.firstIndex, log.lastIndex, Infinity).map(({ term }) => term);

/** A log that was read from its disk, with the terms 1 1 2 2. The third entry is a configuration. */
function stored(commit = 0, base = snapshot) {
  const entries = [entry(1, 1), entry(2, 1), entry(3, 2, 'configuration'), entry(4, 2)];
  return new RaftLog({ snapshot: base, hardState: { term: 2, vote: NO_MEMBER, commit }, entries });
}

it('begins after its snapshot, which is committed', () => {
  const log = stored(1, { ...snapshot, index: 2, term: 1 });
  expect([log.firstIndex, log.committed, termsOf(log), log.sizeAt(3)]).toEqual([3, 2, [2, 2], 3]);
});

it.each([
  [0, [1]],
  [3, [1, 2]],
  [Infinity, [1, 2, 3, 4]],
])('a slice of at most %d bytes has the entries %j', (bytesMax, indexes) => {
  expect(
    stored()
      .slice(1, 9, bytesMax)
      .map(({ index }) => index),
  ).toEqual(indexes);
});

describe("a leader's entries (Raft §5.3)", () => {
  it('that the log has remove nothing', () => {
    const log = stored();
    log.merge([entry(2, 1)]);
    expect([termsOf(log), log.takeUnstable()]).toEqual([[1, 1, 2, 2], []]);
  });

  it.each([
    [3, [1, 1, 3], false],
    [4, [1, 1, 2, 3], true],
  ])('that conflict at %i replace all from there on, and must be written', (index, terms, hasConfiguration) => {
    const log = stored();
    log.merge([entry(index, 3)]);
    expect([termsOf(log), log.persisted, log.hasConfiguration(1, 9)]).toEqual([terms, index - 1, hasConfiguration]);
    expect(log.takeUnstable()).toEqual([entry(index, 3)]);
    log.persistedTo(index, 2);
    expect(log.persisted, 'after a late write of the replaced entry').toBe(index - 1);
  });
});

it.each([
  [4, 2, { index: 4, term: 2 }],
  [4, 1, { index: 2, term: 1 }],
  [4, 0, { index: 0, term: 0 }],
])('a log that has the entry %i of the term %i can agree with it at most at %j', (index, term, found) => {
  expect(stored().findConflictByTerm(index, term)).toEqual(found);
});

it('the commit index only rises', () => {
  const log = stored(2);
  expect([log.commitTo(1), log.commitTo(2), log.commitTo(3), log.committed]).toEqual([false, false, true, 3]);
});

it("a leader's snapshot replaces all", () => {
  const log = stored();
  const received = { ...snapshot, index: 2, term: 5 };
  log.reset(received);
  expect(log).toMatchObject({
    snapshot: received,
    lastIndex: 2,
    committed: 2,
    persisted: 2,
    applied: 2,
    unstableFrom: 3,
  });
  expect(log.hasConfiguration(1, 9)).toBe(false);
});

it('a compaction keeps the term before its first entry, and never goes back', () => {
  const log = stored(4);
  while (log.takeApplicable(Infinity, 4).length > 0) {}
  log.compact({ ...snapshot, index: 4, term: 2 }, 4);
  log.compact({ ...snapshot, index: 2, term: 1 }, 2);
  expect([log.snapshot.index, log.firstIndex, log.termAt(3), log.hasConfiguration(1, 9)]).toEqual([4, 4, 2, false]);
});
