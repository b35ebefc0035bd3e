import { expect, test } from 'vitest';
import { addServerNames } from './server-names.ts';

test('names are added to those of earlier runs, once', () => {
  const given = ['API.example', '2001:db8::1', '*.example', '203.0.113.7'];
  expect(addServerNames(['203.0.113.7'], given)).toEqual(['203.0.113.7', 'api.example', '2001:db8::1', '*.example']);
});

test.each(['', 'https://a.example', 'a.example:6443', '203.0.113.256', 'fe80::1%eth0', 'a b', '*'])(
  '%j is refused',
  (name) => {
    expect(() => addServerNames([], [name])).toThrow('give an IP address or a DNS name');
  },
);
