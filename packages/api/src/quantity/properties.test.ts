import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addQuantities, canonicalQuantity, compareQuantities, subtractQuantities } from './quantity.ts';

const quantity = fc.stringMatching(/^-?\d{1,5}(\.\d{1,4})?(n|u|m|k|M|G|T|Ki|Mi|Gi|Ti|e-?\d)?$/);

it('the canonical text of a quantity is the same amount', async () => {
  await fc.assert(
    fc.property(quantity, (text) => {
      expect(compareQuantities(canonicalQuantity(text), text)).toBe(0);
    }),
  );
});

it('adding and then subtracting a quantity changes nothing, in any unit', async () => {
  await fc.assert(
    fc.property(quantity, quantity, (one, other) => {
      expect(compareQuantities(subtractQuantities(addQuantities(one, other), other), one)).toBe(0);
    }),
  );
});
