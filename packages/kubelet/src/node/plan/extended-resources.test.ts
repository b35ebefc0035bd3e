import { describe, expect, it } from 'vitest';
import { withForeignResources } from './extended-resources.ts';

const own = { capacity: { cpu: '4' }, allocatable: { cpu: '3' } };

describe('withForeignResources', () => {
  it('makes capacity that others have written available to pods', () => {
    const known = { capacity: { cpu: '9', 'example.com/dongle': '5', 'x.kubernetes.io/y': '1' }, allocatable: {} };
    expect(withForeignResources(own, known).status).toEqual({
      capacity: { cpu: '4', 'example.com/dongle': '5' },
      allocatable: { cpu: '3', 'example.com/dongle': '5' },
    });
  });

  it('takes back what has left the capacity', () => {
    const known = { capacity: { cpu: '4' }, allocatable: { cpu: '3', 'example.com/dongle': '5' } };
    const { status, patch } = withForeignResources(own, known);
    expect(status).toEqual(own);
    expect(patch).toEqual({ ...own, allocatable: { cpu: '3', 'example.com/dongle': null } });
  });

  it('changes nothing without any', () => expect(withForeignResources(own, undefined).patch).toBe(own));
});
