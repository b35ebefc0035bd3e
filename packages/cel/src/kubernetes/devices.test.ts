import { describe, expect, it } from 'vitest';
import { compileDeviceSelector, deviceValue } from './devices.ts';

const device = deviceValue('gpu.example.com', {
  attributes: {
    model: { string: 'a100' },
    'other.com/driverVersion': { version: '1.2.3' },
    cores: { int: 8 },
    big: { bool: true },
  },
  capacity: { memory: { value: '40Gi' } },
});

describe('device selectors', () => {
  it.each([
    'device.driver == "gpu.example.com" && device.attributes["gpu.example.com"].model == "a100"',
    'device.attributes["other.com"].driverVersion.isGreaterThan(semver("1.2.0"))',
    'device.capacity["gpu.example.com"].memory.compareTo(quantity("40Gi")) == 0',
    'cel.bind(own, device.attributes["gpu.example.com"], own.cores > 4 && own.big)',
    '!has(device.attributes["unknown.com"].model) && !("memory" in device.capacity["unknown.com"])',
  ])('%s', (source) => {
    const selector = compileDeviceSelector(source);
    expect('program' in selector && selector.program.evaluate({ device })).toMatchObject({ value: true });
  });

  /** As the official kube-apiserver decides. */
  it.each([
    ['device.driver == 1', expect.stringContaining("'_==_' applied to '(string, int)'")],
    ['device.attributes == 1', expect.stringContaining("applied to '(map(string, map(string, any)), int)'")],
    ['device.driver', 'must evaluate to bool or the unknown type, not string'],
    ['object.x', expect.stringContaining("undeclared reference to 'object'")],
  ])('%s is refused', (source, error) => {
    expect(compileDeviceSelector(source)).toMatchObject({ error });
  });

  it('rejects a selector above the cost limit', () => {
    const nested = (condition: string): string =>
      `device.attributes["a"].exists(x, device.attributes["a"].exists(y, device.attributes["a"].exists(z, ${condition})))`;
    expect(compileDeviceSelector(nested('x == y && y == z && x == z'))).toHaveProperty('program');
    expect(compileDeviceSelector(nested('x == y && y == z && x == z && x != y && y != z'))).toEqual({
      isTooComplex: true,
    });
  });
});
