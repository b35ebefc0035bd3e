import { expect, test } from 'vitest';
import { Interner } from './interner.ts';

test('equal parts of two values are shared', () => {
  const interner = new Interner();
  const [first, second] = ['a', 'b'].map((name) => interner.intern({ name, spec: { ports: [{ port: 80 }] } }));
  expect(second).toEqual({ name: 'b', spec: { ports: [{ port: 80 }] } });
  expect(second.spec).toBe(first.spec);
});

test('values with the same hash keep their JSON', () => {
  const interner = new Interner();
  const texts = [
    '{"a":1,"b":1}',
    '{"b":1,"a":1}',
    '{"c":1,"a":1}',
    '{"c":1.5,"a":true}',
    '[null]',
    '[false]',
    '[0]',
    '"a ends like the other"',
    '"b ends like the other"',
    '{"__proto__":{"a":1}}',
    '{"__other__":{"a":1}}',
  ];
  for (const text of [...texts, ...texts]) {
    expect(JSON.stringify(interner.intern(JSON.parse(text)))).toBe(text);
  }
});

test('deep nesting does not overflow the stack', () => {
  const deep = JSON.parse(`${'['.repeat(100_000)}${']'.repeat(100_000)}`);
  expect(new Interner().intern(deep) === deep).toBe(true);
});
