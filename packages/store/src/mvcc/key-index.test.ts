import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LeaseId, Revision } from '../schema/messages.ts';
import { hashName } from './key-map.ts';
import { NO_KEY } from './key-table.ts';
import { Mvcc } from './mvcc.ts';

const facts = { modRevision: 2 as Revision, sub: 0, createRevision: 2 as Revision, version: 1, lease: 0 as LeaseId };

function add(mvcc: Mvcc, name: string): void {
  const key = mvcc.index.ensure(name);
  if (mvcc.keys.head(key) === 0) {
    mvcc.restoreVersion(key, facts, mvcc.versions.values.add(Buffer.alloc(0)));
  }
}

function walked({ index, keys }: Mvcc, start: string, end: string | undefined): string[] {
  const names: string[] = [];
  index.walk(start, end, (key) => names.push(keys.name(key)) > 0);
  return names;
}

/** Latin1 characters of a number's four bytes. */
function characters(four: number): string {
  return String.fromCharCode(four & 255, (four >>> 8) & 255, (four >>> 16) & 255, four >>> 24);
}

/** Eight-character keys with colliding hashes: the second half cancels the first. */
function collidingNames(count: number): string[] {
  const lengths = 4 ^ 8;
  return Array.from({ length: count }, (_, i) => {
    const folded = hashName(characters(i ^ lengths));
    return characters(i) + characters(folded ^ (folded >>> 16));
  });
}

describe('KeyIndex', () => {
  it('behaves like a sorted list', async () => {
    const name = fc.string({ unit: fc.constantFrom('a', 'b', 'ÿ', '\0'), maxLength: 6 });
    const step = fc.record({ name, remove: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 300 }), name, name, (steps, start, end) => {
        const mvcc = new Mvcc();
        const expected = new Set<string>();
        for (const each of steps) {
          const key = mvcc.index.find(each.name);
          expect(key !== NO_KEY).toBe(expected.has(each.name));
          if (!each.remove) {
            add(mvcc, each.name);
          } else if (key !== NO_KEY) {
            mvcc.index.remove(key);
          }
          if (each.remove) {
            expected.delete(each.name);
          } else {
            expected.add(each.name);
          }
        }
        const within = [...expected].sort().filter((each) => each >= start);
        expect(walked(mvcc, start, undefined)).toEqual(within);
        expect(walked(mvcc, start, end)).toEqual(within.filter((each) => each < end));
        expect(mvcc.index.size).toBe(expected.size);
      }),
    );
  });

  it('finds keys whose hashes collide', () => {
    const mvcc = new Mvcc();
    const names = collidingNames(400);
    expect(new Set(names.map(hashName)).size).toBe(1);
    const [missing = '', ...others] = names;
    for (const name of others) {
      add(mvcc, name);
    }
    expect(mvcc.index.find(missing)).toBe(NO_KEY);
    for (const [i, name] of others.entries()) {
      if (i % 2 === 0) {
        mvcc.index.remove(mvcc.index.find(name));
      }
    }
    expect(others.filter((name) => mvcc.index.find(name) !== NO_KEY)).toEqual(others.filter((_, i) => i % 2 === 1));
  });
});
