import { expect, test } from 'vitest';
import type { ErrorList } from './errors.ts';
import { validateNonSpecialIp } from './ip.ts';

test.each([
  ['0.0.0.0', 'may not be unspecified (0.0.0.0)'],
  ['127.1.2.3', 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  ['169.254.169.254', 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
  ['224.0.0.9', 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'],
])('%s %s', (address, expected) => {
  const errors: ErrorList = [];
  validateNonSpecialIp(errors, address, 'ip');
  expect(errors.map(({ message }) => message)).toEqual([`Invalid value: "${address}": ${expected}`]);
});
