import { expect, it } from 'vitest';
import { node } from '../testing/cluster-builder.ts';
import { claim, volume } from '../testing/storage-objects.ts';
import { placeOf, placesFor } from './volume-index.ts';

it('leads to what is kept for the claim, what is free everywhere, and what is free on the node', () => {
  const kept = (name: string) => ({ claimRef: { namespace: 'default', name } });
  const terms = ['n1', 'n2'].map((host) => ({
    matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [host] }],
  }));
  const volumes = [
    volume('anywhere'),
    volume('here', 'n1'),
    volume('there', 'n2'),
    volume('on-both', undefined, { nodeAffinity: { required: { nodeSelectorTerms: terms } } }),
    volume('other-class', undefined, { storageClassName: 'other' }),
    volume('mine', 'n2', kept('c')),
    volume('somebodys', 'n1', kept('d')),
  ];
  const places = placesFor(claim('c'), node('n1', { labels: { 'kubernetes.io/hostname': 'n1' } }));
  const found = volumes.filter((one) => places.includes(placeOf(one))).map(({ metadata }) => metadata?.name);
  expect(found).toEqual(['anywhere', 'here', 'on-both', 'mine']);
});
