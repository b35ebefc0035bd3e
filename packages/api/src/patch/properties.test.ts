import { applyMergePatch } from '@wherry/formats';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyJsonPatch } from './json-patch.ts';
import { applyStrategicMerge } from './strategic-merge.ts';

const key = fc.constantFrom('a', 'b', 'x/y', '~1');
const scalar = fc.oneof(fc.integer(), fc.string(), fc.boolean());
const flat = fc.dictionary(key, scalar);
const object = fc.dictionary(key, fc.oneof(scalar, fc.array(scalar), flat));

it('a JSON patch that adds is undone by one that removes', async () => {
  await fc.assert(
    fc.property(key, fc.array(scalar), fc.nat(), object, (name, list, place, value) => {
      const index = place % (list.length + 1);
      const path = `/${name.replace('~', '~0').replace('/', '~1')}/${index}`;
      const added = applyJsonPatch({ [name]: list }, [{ op: 'add', path, value }]);
      expect(added).toEqual({ [name]: [...list.slice(0, index), value, ...list.slice(index)] });
      expect(applyJsonPatch(added, [{ op: 'remove', path }])).toEqual({ [name]: list });
    }),
  );
});

it('merge patches, strategic or not, can turn any map into any other', async () => {
  await fc.assert(
    fc.property(object, flat, flat, (rest, from, to) => {
      const patch = { data: { ...Object.fromEntries(Object.keys(from).map((name) => [name, null])), ...to } };
      expect(applyMergePatch({ ...rest, data: from }, patch)).toEqual({ ...rest, data: to });
      expect(applyStrategicMerge({ ...rest, data: from }, patch, undefined)).toEqual({ ...rest, data: to });
    }),
  );
});
