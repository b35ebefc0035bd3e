import { expect, it } from 'vitest';
import { node } from '../testing/cluster-builder.ts';
import { claim, volume } from '../testing/storage-objects.ts';
import { candidateIndexKeys, volumeIndexKey } from './volume-index.ts';

it('finds the volumes that are pre-bound to the claim, unrestricted, or local to the node', () => {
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
  const places = candidateIndexKeys(claim('c'), node('n1', { labels: { 'kubernetes.io/hostname': 'n1' } }));
  const found = volumes.filter((one) => places.includes(volumeIndexKey(one))).map(({ metadata }) => metadata?.name);
  expect(found).toEqual(['anywhere', 'here', 'on-both', 'mine']);
});
