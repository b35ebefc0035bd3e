import { describe, expect, it } from 'vitest';
import { kubernetesEnvironment } from '../kubernetes/environment.ts';
import { declareSchema, type Schema, sizeMaxAt } from '../schema/declaration.ts';
import { DYN } from '../types/type.ts';
import { estimateCost } from './estimate.ts';

const text = (maxLength: number): Schema => ({ type: 'string', maxLength });
const schema: Schema = {
  type: 'object',
  properties: {
    s: text(1_000_000),
    few: { type: 'array', maxItems: 10, items: text(5) },
    l: { type: 'array', maxItems: 1_000_000, items: text(100) },
    n: { type: 'array', maxItems: 10_000_000, items: { type: 'integer' } },
    m: { type: 'object', maxProperties: 1_000_000, additionalProperties: text(100) },
    o: {
      type: 'array',
      maxItems: 1_000_000,
      items: {
        type: 'object',
        properties: {
          a: text(50),
          d: { type: 'string', format: 'duration' },
          b: { type: 'string', format: 'byte', maxLength: 100 },
          e: { type: 'string', enum: ['abcdefghijklmnopqrstuvwxyz', 'b'] },
        },
      },
    },
  },
};

const root = declareSchema(schema, 'selfType');
const environment = kubernetesEnvironment({ self: root?.type ?? DYN });

/** By which factor each rule's estimate exceeds a CRD's cost limit, according to the official kube-apiserver. */
const factors: readonly (readonly [string, number])[] = [
  ['self.n.all(x, x == 1)', 4],
  ['self.n.exists(x, x > 1)', 6],
  ['self.n.map(x, x * 2).size() == 1', 14],
  ['self.n.sum() == 1 && self.n.max() > 1 && self.n.indexOf(5) == 1', 3],
  ['self.l.map(x, x + x).all(y, y.size() > 1)', 10],
  ['self.l.all(x, x.matches("abcdefgh"))', 8.6],
  ['self.l.all(x, x in ["a", "b", "c"])', 1.7],
  ['self.l.all(x, x.split(",").size() > 1)', 8.6],
  ['self.l.isSorted() && self.l.isSorted()', 8.2],
  ['self.l.exists_one(x, x == self.s)', 4.5],
  ['self.l.all(x, x.replace("a", "bcd").startsWith(x.replace("a", "bcd")))', 28.5],
  ['self.l.all(x, [x, x].map(y, y + y).all(z, z == "a"))', 6.3],
  ['self.l.all(x, {"a": x}["a"] == "b")', 3.6],
  ['self.l.all(x, self.?s.orValue("a") == x)', 4.7],
  ['self.l.all(x, sets.equivalent(["a"], [x, "a"]))', 2.9],
  ['self.l.all(x, cidr(x).containsCIDR(cidr(x)))', 9.2],
  ['self.l.all(x, url(x) == url(x) && int(x) == 1)', 12.8],
  ['self.l.all(x, strings.quote(x) == "a")', 4.5],
  ['self.l.transformList(i, v, v + v).all(z, z == "abc")', 9.8],
  ['self.m.transformMap(k, v, v + v).all(z, z == "abc")', 8.9],
  ['self.m.all(k, self.m[k] == "abcdefghijklmnopqrstuv" && k.startsWith("a"))', 1.2],
  ['self.o.all(x, x.a == "a" && x.a.contains(x.a))', 41],
  [
    'self.o.all(x, x.d == duration("1s") && x.d > duration("2s") && x.d < duration("3s") && x.d != duration("4s"))',
    1.9,
  ],
  [
    'self.o.all(x, x.b == b"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa" && string(x.b) == "a")',
    2.5,
  ],
  ['self.o.all(x, x.e + x.e + x.e + x.e == x.e)', 4.1],
  ['self.o.all(x, has(x.a) && has(x.b) && has(x.d) && has(x.e) && has(x.a) && !has(x.a))', 1],
];

function costMax(source: string): number {
  const compiled = environment.compile(source);
  if ('error' in compiled || root === undefined) {
    throw new Error('The rule does not compile');
  }
  return estimateCost(compiled.program.checked, (path) => sizeMaxAt(root, path)).max;
}

describe('estimateCost', () => {
  // By the formulas of cel-go's ext/lists.go. Reading the list costs 2, and making one 11.
  it.each([
    ['self.few.reverse()', 23],
    ['self.few.slice(1, 4)', 16],
    ['self.few.distinct()', 213],
    ['self.few.sort()', 223],
    ['dyn([self.few]).flatten(2)', 26],
    ['lists.range(5)', 16],
    ['lists.range(5).all(x, true)', 32],
  ])('%s costs %d', (source, cost) => {
    expect(costMax(source)).toBe(cost);
  });

  it('knows no bound for a comparison of optionals, as the official kube-apiserver', () => {
    expect(costMax('self.?s == self.?s')).toBeGreaterThan(1e18);
  });

  it.each(factors)('%s is %d times the cost limit', (source, factor) => {
    expect(costMax(source) / 10_000_000).toBeCloseTo(factor, 5);
  });
});
