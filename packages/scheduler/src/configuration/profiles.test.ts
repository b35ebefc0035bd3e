import { describe, expect, it } from 'vitest';
import { defaultProfile, makeProfile } from './profiles.ts';

const scoresOf = (...args: Parameters<typeof makeProfile>) =>
  makeProfile(...args).scores.map(({ plugin, weight }) => `${plugin.name} ${weight}`);

describe('makeProfile', () => {
  it('has upstream’s plugins and weights', () => {
    expect(defaultProfile.filters.map(({ name }) => name)).toEqual([
      'NodeName',
      'NodeUnschedulable',
      'TaintToleration',
      'NodeAffinity',
      'NodePorts',
      'NodeResourcesFit',
      'VolumeRestrictions',
      'NodeVolumeLimits',
      'VolumeBinding',
      'VolumeZone',
      'PodTopologySpread',
      'InterPodAffinity',
      'DynamicResources',
      'NodeDeclaredFeatures',
    ]);
    expect(scoresOf()).toEqual([
      'TaintToleration 3',
      'NodeAffinity 2',
      'NodeResourcesFit 1',
      'PodTopologySpread 2',
      'InterPodAffinity 2',
      'DynamicResources 2',
      'NodeResourcesBalancedAllocation 1',
      'ImageLocality 1',
    ]);
  });

  it('keeps a default plugin’s position when it is re-enabled, and gives it the new weight', () => {
    const multiPoint = { enabled: [{ name: 'NodeAffinity', weight: 9 }], disabled: [{ name: 'ImageLocality' }] };
    expect(scoresOf({ plugins: { multiPoint } }).slice(0, 3)).toEqual([
      'TaintToleration 3',
      'NodeAffinity 9',
      'NodeResourcesFit 1',
    ]);
    expect(scoresOf({ plugins: { multiPoint } })).not.toContain('ImageLocality 1');
  });

  it('orders plugins in both an extension point and the defaults first, and the point’s others last', () => {
    const multiPoint = { disabled: [{ name: 'ImageLocality' }] };
    const score = { enabled: [{ name: 'ImageLocality', weight: 4 }, { name: 'InterPodAffinity' }] };
    const scores = scoresOf({ plugins: { multiPoint, score } });
    expect([scores[0], scores.at(-1)]).toEqual(['InterPodAffinity 1', 'ImageLocality 4']);
  });
});
