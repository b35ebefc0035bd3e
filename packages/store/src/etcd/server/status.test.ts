import { describe, expect, it } from 'vitest';
import { parseTimeout, toGrpcStatus } from './status.ts';
import { fragments } from './watch-service.ts';

describe('a status', () => {
  it("has exactly etcd's message, by which clients identify errors", () => {
    expect(toGrpcStatus({ refused: 'compacted', compactRevision: 5 })).toEqual({
      code: 11,
      message: 'etcdserver: mvcc: required revision has been compacted',
    });
    expect(toGrpcStatus({ refused: 'tooManyOps', detail: 'nested' }).message).toBe(
      'etcdserver: too many operations in txn request',
    );
  });

  it.each([
    ['5S', 5000],
    ['4999992u', 5000],
    ['1n', 1],
    ['2M', 120_000],
    ['1H', 3_600_000],
    ['100000000S', undefined],
    ['5', undefined],
    ['-1S', undefined],
  ])('timeout %s is %s ms', (text, ms) => {
    expect(parseTimeout(text)).toBe(ms);
  });
});

describe('fragments', () => {
  const event = (size: number) => ({ kind: 'put', kv: { key: Buffer.from('k'), value: Buffer.alloc(size) } }) as never;

  it('keep every event, in order, in parts that are not much larger than allowed', () => {
    const events = [10, 2000, 10, 900, 10].map(event);
    const parts = fragments(events, 1000);
    expect(parts.flat()).toEqual(events);
    expect(parts.map((part) => part.length)).toEqual([1, 1, 2, 1]);
    expect(fragments([])).toEqual([[]]);
  });
});
