import { describe, expect, it } from 'vitest';
import { checkSerializable, checkWatch } from './checks.ts';
import type { Batch, Event } from './watching.ts';

const put = (revision: number, key = 'k'): Event => ({ kind: 'put', key, value: `${revision}`, revision });
const history = [put(2), put(3), put(4, 'k1'), put(4, 'k2'), put(5)];
const batch = (revision: number, ...events: readonly Event[]): Batch => ({ revision, events, atMs: 0 });

describe('checkWatch', () => {
  const [two, three, four, alsoFour, five] = history as [Event, Event, Event, Event, Event];

  it.each<[string, readonly Batch[]]>([
    ['everything at once', [batch(5, ...history)]],
    ['one by one, with progress told twice', [batch(2, two), batch(2), batch(3, three), batch(2), batch(3)]],
  ])('accepts %s', (_, batches) => {
    expect(checkWatch({ name: 'w', from: 2, batches }, history)).toEqual([]);
  });

  it.each<[string, readonly Batch[]]>([
    ['an event that is missing', [batch(3, three)]],
    ['an event told again', [batch(2, two), batch(2, two)]],
    ['events in another order', [batch(3, three, two)]],
    ['a revision in two parts', [batch(3, two, three), batch(4, four), batch(4, alsoFour)]],
    ['progress before its events', [batch(3), batch(3, two, three)]],
    ['an event that never was', [batch(2, { ...two, value: 'x' })]],
    ['going back in time', [batch(5, ...history), batch(5, five)]],
  ])('refuses %s', (_, batches) => {
    expect(checkWatch({ name: 'w', from: 2, batches }, history)).toHaveLength(1);
  });
});

describe('checkSerializable', () => {
  const seen = (revision: number) => ({ key: 'k', value: `${revision}`, modRevision: revision });

  it('allows a stale read, but not an inconsistent one', () => {
    const reads = [2, 3].map((revision) => ({ client: 'c', revision, seen: [seen(revision)] }));
    expect(checkSerializable(reads, history)).toEqual([]);
    expect(checkSerializable([{ client: 'c', revision: 3, seen: [seen(2)] }], history)).toHaveLength(1);
  });
});
