import { expect, test } from 'vitest';
import { apiOutage, podOutage, silentNodes } from './outages.ts';

/** @param text kinds; one that ends in ! is gone */
const daemonsOf = (text) =>
  text.split(' ').map((word, index) => ({
    state: word.endsWith('!') ? 'gone' : 'running',
    record: { spec: { kind: word.replace('!', ''), node: `node-${index + 1}` } },
  }));

test.each([
  ['store! apiserver', 'the store does not run', undefined],
  ['store! store! store apiserver', 'the store has no quorum', undefined],
  ['store! store store apiserver! apiserver scheduler! scheduler', undefined, undefined],
  ['apiserver! kubelet!', 'no API server runs', 'no kubelet runs'],
  ['store apiserver scheduler! kubelet', undefined, 'no scheduler runs'],
])('%s', (text, api, pod) => {
  expect([apiOutage(daemonsOf(text)), podOutage(daemonsOf(text))]).toEqual([api, pod]);
});

test('a node is silent if its kubelet does not run', () => {
  expect(silentNodes(daemonsOf('kubelet kubelet! proxy!'))).toEqual(['node-2']);
});
