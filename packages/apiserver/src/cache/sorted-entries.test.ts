import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Entry } from './entry.ts';
import { SortedEntries } from './sorted-entries.ts';

const entryOf = (name: string, revision: number) =>
  new Entry({ key: name, namespace: '', name }, revision, Buffer.alloc(0), {}, { labels: {}, fields: {} });
const told = (entries: Iterable<Entry>) => [...entries].map(({ name, revision }) => `${name} ${revision}`);

it('returns sorted snapshots that later changes do not affect', async () => {
  const step = fc.tuple(
    fc.constantFrom('set', 'set', 'delete', 'delete', 'lend'),
    fc.oneof(fc.nat(700), fc.nat(3)).map(String),
  );
  const property = fc.property(fc.array(step, { minLength: 40 }), (steps) => {
    const entries = new SortedEntries();
    const model = new Map<string, Entry>();
    const lent: [readonly Entry[], string[]][] = [];
    // Enough entries that changes accumulate before they are merged.
    const first = Array.from({ length: 500 }, (_, index) => ['set', String(index)] as const);
    for (const [revision, [verb, name]] of [...first, ...steps].entries()) {
      const entry = entryOf(name, revision);
      if (verb === 'lend') {
        lent.push([entries.snapshot(), told(model.values()).sort()]);
      } else if (verb === 'delete') {
        expect(entries.delete(name)).toBe(model.get(name));
        model.delete(name);
      } else {
        expect(entries.set(entry)).toBe(model.get(name));
        model.set(name, entry);
      }
    }
    for (const [array, expected] of lent) {
      expect(told(array)).toEqual(expected);
    }
  });
  await fc.assert(property, { numRuns: 30 });
});
