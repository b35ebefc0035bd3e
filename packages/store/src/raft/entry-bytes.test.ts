import { describe, expect, it } from 'vitest';
import { RaftLog } from './log.ts';
import { type LogIndex, NO_MEMBER, type Term } from './types.ts';

describe('the data of log entries', () => {
  const log = () => {
    const configuration = { voters: [], outgoing: [], learners: [], learnersNext: [], autoLeave: false };
    const snapshot = { index: 0 as LogIndex, term: 0 as Term, configuration };
    return new RaftLog({
      snapshot,
      hardState: { term: 0 as Term, vote: NO_MEMBER, commit: 0 as LogIndex },
      entries: [],
    });
  };
  const arrived = (lengths: readonly number[]) =>
    lengths.map((length, index) => Buffer.alloc(64 << 10, index + 1).subarray(100, 100 + length));

  it.each([
    ['small ones share a memory', Array.from({ length: 200 }, () => 300), 64 << 10],
    ['one that arrived in a larger chunk gets its own', [20 << 10], 20 << 10],
    ['one that fills its chunk stays where it is', [60 << 10], 64 << 10],
  ])('%s', (_, lengths, heldBytes) => {
    const data = arrived(lengths);
    const kept = log();
    kept.append(1 as Term, data);
    const entries = kept.slice(1 as LogIndex, kept.lastIndex, Number.POSITIVE_INFINITY);
    expect(entries.map((entry) => entry.data)).toEqual(data);
    const memories = new Set(entries.map((entry) => entry.data.buffer));
    expect([...memories].reduce((sum, { byteLength }) => sum + byteLength, 0)).toBe(heldBytes);
  });
});
