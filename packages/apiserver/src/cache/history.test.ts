import { describe, expect, it, vi } from 'vitest';
import { Entry } from './entry.ts';
import { ChangeEvent } from './event.ts';
import { History } from './history.ts';
import {
  HISTORY_FRESH_MS,
  HISTORY_KEPT,
  HISTORY_KEPT_MS,
  HISTORY_MAX,
  HISTORY_MIN,
  RingRetention,
  retentionByAge,
} from './retention.ts';
import type { WatchEncoder } from './watch-encoder.ts';
import { zstd } from './zstd.ts';

function change(revision: number): ChangeEvent {
  const bytes = Buffer.from(
    `{"kind":"ConfigMap","apiVersion":"v1","metadata":{"resourceVersion":"${revision}","name":"a"}}`,
  );
  const entry = new Entry({ key: 'k', namespace: '', name: 'a' }, revision, bytes, {}, { labels: {}, fields: {} });
  return new ChangeEvent(revision, entry, undefined);
}

describe('History', () => {
  it('finds the first event after a revision, whether or not it holds that revision', () => {
    const history = new History(10, retentionByAge);
    for (const revision of [12, 15, 20]) {
      history.append(change(revision), 0);
    }
    const revisionAfter = (revision: number) => history.at(history.positionAfter(revision) ?? -1)?.revision;
    expect([10, 11, 12, 14, 15, 19].map(revisionAfter)).toEqual([12, 12, 15, 15, 20, 20]);
    expect(history.positionAfter(20)).toBe(history.end);
    expect(history.positionAfter(999)).toBe(history.end);
  });

  it('returns old events whole after it has compressed them and dropped older ones', () => {
    const history = new History(0, retentionByAge, zstd);
    const entry = (revision: number) => {
      const identity = { key: `/k/n/${revision}`, namespace: 'n', name: `${revision}` };
      const bytes = Buffer.from(JSON.stringify({ data: `é${revision}`.repeat(2_000) }));
      const attributes = { labels: { a: `${revision}` }, fields: { b: 'c' } };
      return new Entry(identity, revision, bytes, undefined, attributes, revision % 5 === 0);
    };
    const events = Array.from({ length: 900 }, (_, at) => {
      return new ChangeEvent(at + 1, at % 3 === 2 ? undefined : entry(at + 1), at % 3 === 0 ? undefined : entry(at));
    });
    const seen = ({ revision, current, previous }: ChangeEvent) =>
      [current, previous].map((one) => one && { ...one, at: revision, bytes: one.bytes.toString() });
    for (const event of events.slice(0, 400)) {
      history.append(event, 0);
    }
    history.sweep(HISTORY_KEPT_MS + 1);
    for (const event of events.slice(400)) {
      history.append(event, HISTORY_KEPT_MS + 1);
    }
    const kept = events.slice(300).map((_, at) => history.at(300 + at) as ChangeEvent);
    expect(kept.map(seen)).toEqual(events.slice(300).map(seen));
    expect([kept[0] === events[300], kept.at(-1) === events.at(-1), history.at(299)]).toEqual([false, true, undefined]);
  });

  it('has no position before its start', () => {
    expect(new History(10, retentionByAge).positionAfter(9)).toBeUndefined();
  });

  it('keeps the events after a list that is still being read, however old', () => {
    const history = new History(0, retentionByAge, zstd);
    for (let revision = 1; revision <= HISTORY_KEPT.events * 2; revision += 1) {
      history.append(change(revision), revision * HISTORY_FRESH_MS, 2_000);
    }
    expect([history.positionAfter(1), history.positionAfter(2_000)]).toEqual([undefined, 2_000]);
  });

  it('drops the oldest events beyond its limit and keeps the positions of the others', () => {
    const history = new History(0, retentionByAge, zstd);
    const count = HISTORY_KEPT.events * 2;
    for (let revision = 1; revision <= count; revision += 1) {
      history.append(change(revision), revision * HISTORY_FRESH_MS);
    }
    expect(history.end).toBe(count);
    expect(history.at(history.end - 1)?.revision).toBe(count);
    expect(history.at(0)).toBeUndefined();
    expect(history.positionAfter(1)).toBeUndefined();
    const oldest = history.oldestRevision;
    expect(oldest).toBeGreaterThan(count - HISTORY_MIN.events - 1000);
    expect(history.at(history.positionAfter(oldest) ?? -1)?.revision).toBe(oldest + 1);
  });

  it('drops an old burst of events, even if no event follows it', () => {
    const history = new History(0, retentionByAge, zstd);
    for (let revision = 1; revision <= 1_000; revision += 1) {
      history.append(change(revision), 0);
    }
    history.sweep(HISTORY_KEPT_MS);
    expect(history.oldestRevision).toBe(0);
    history.sweep(HISTORY_KEPT_MS + 1, 500);
    expect(history.oldestRevision).toBe(500);
    history.sweep(HISTORY_KEPT_MS + 1);
    expect(history.oldestRevision).toBe(1_000 - HISTORY_MIN.events);
  });

  it('shares a frame until it is dropped, and keeps no slab of the buffer pool afterwards', () => {
    const event = change(1);
    const frame = vi.fn(() => Buffer.from('frame'));
    const form = { name: 'any', frame } as Partial<WatchEncoder> as WatchEncoder;
    expect(event.frame('ADDED', form)).toBe(event.frame('ADDED', form));
    expect(event.tombstone.bytes.buffer.byteLength).toBe(event.sizeBytes);
    event.dropFrames();
    expect(event.frame('ADDED', form)).not.toBe(event.frame('ADDED', form));
    expect(frame).toHaveBeenCalledTimes(3);
  });

  it('keeps recent events beyond its limit, up to a maximum', () => {
    const history = new History(0, retentionByAge, zstd);
    const appendAll = (from: number, to: number, nowMs: number) => {
      for (let revision = from; revision <= to; revision += 1) {
        history.append(change(revision), nowMs);
      }
    };
    appendAll(1, HISTORY_MAX.events, 0);
    expect(history.oldestRevision).toBe(0);
    appendAll(HISTORY_MAX.events + 1, HISTORY_MAX.events * 2, 1);
    expect(history.oldestRevision).toBeGreaterThan(HISTORY_MAX.events - 1000);
    history.append(change(HISTORY_MAX.events * 3), HISTORY_FRESH_MS + 2);
    expect(history.end - (history.positionAfter(history.oldestRevision) ?? 0)).toBe(HISTORY_KEPT.events);
  });
});

it("with upstream's ring, keeps 100 events for ever, and more only while they are fresh", () => {
  const history = new History(0, new RingRetention());
  let revision = 0;
  const keptAfter = (count: number, nowMs: number) => {
    for (let left = count; left > 0; left -= 1) {
      history.append(change(++revision), nowMs);
    }
    return revision - history.oldestRevision;
  };
  expect(keptAfter(100, 0)).toBe(100);
  expect(keptAfter(100, HISTORY_FRESH_MS)).toBe(100);
  expect(keptAfter(300, HISTORY_FRESH_MS + 1)).toBe(400);
  history.sweep(10 * HISTORY_FRESH_MS);
  expect(keptAfter(0, 10 * HISTORY_FRESH_MS)).toBe(400);
  expect([1, 1, 1].map((count) => keptAfter(count, 10 * HISTORY_FRESH_MS))).toEqual([200, 100, 100]);
});
