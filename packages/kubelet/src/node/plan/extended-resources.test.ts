import { describe, expect, it } from 'vitest';
import { withExtendedResources } from './extended-resources.ts';

const own = { capacity: { cpu: '4' }, allocatable: { cpu: '3' } };

describe('withExtendedResources', () => {
  it('makes externally advertised capacity allocatable', () => {
    const known = { capacity: { cpu: '9', 'example.com/dongle': '5', 'x.kubernetes.io/y': '1' }, allocatable: {} };
    expect(withExtendedResources(own, known).status).toEqual({
      capacity: { cpu: '4', 'example.com/dongle': '5' },
      allocatable: { cpu: '3', 'example.com/dongle': '5' },
    });
  });

  it('removes allocatable resources that have left the capacity', () => {
    const known = { capacity: { cpu: '4' }, allocatable: { cpu: '3', 'example.com/dongle': '5' } };
    const { status, patch } = withExtendedResources(own, known);
    expect(status).toEqual(own);
    expect(patch).toEqual({ ...own, allocatable: { cpu: '3', 'example.com/dongle': null } });
  });

  it('changes nothing without any', () => expect(withExtendedResources(own, undefined).patch).toBe(own));
});
