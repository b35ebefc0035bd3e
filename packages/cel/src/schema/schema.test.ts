import { describe, expect, it } from 'vitest';
import { kubernetesEnvironment } from '../kubernetes/environment.ts';
import { DYN } from '../types/type.ts';
import { Failure } from '../values/value.ts';
import { declareSchema, type Schema } from './declaration.ts';
import { escapeProperty } from './escaping.ts';
import { fromJson } from './json.ts';

const schema: Schema = {
  type: 'object',
  properties: {
    spec: {
      type: 'object',
      properties: {
        'a-b.c/d__e': { type: 'string' },
        namespace: { type: 'string' },
        loop: { type: 'string', format: 'duration' },
        port: { 'x-kubernetes-int-or-string': true },
        whole: { type: 'number' },
        since: { type: 'string', format: 'date-time' },
        every: { type: 'string', format: 'duration' },
        key: { type: 'string', format: 'byte' },
        maybe: { type: 'string', nullable: true },
        set: { type: 'array', items: { type: 'string' }, 'x-kubernetes-list-type': 'set' },
        keyed: {
          type: 'array',
          items: { type: 'object', properties: { name: { type: 'string' }, value: { type: 'integer' } } },
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['name'],
        },
        unknown: { 'x-kubernetes-preserve-unknown-fields': true },
      },
    },
  },
};
const declaration = declareSchema(schema, 'selfType', true);
const environment = kubernetesEnvironment({ self: declaration?.type ?? DYN, oldSelf: declaration?.type ?? DYN });
const spec = {
  'a-b.c/d__e': 'x',
  namespace: 'n',
  loop: '1s',
  port: '80%',
  whole: 1,
  since: '2024-01-01T00:00:00Z',
  every: '90s',
  key: 'aGk=',
  maybe: null,
  set: ['a', 'b'],
  keyed: [
    { name: 'a', value: 1 },
    { name: 'b', value: 2 },
  ],
};
const old = { ...spec, set: ['b', 'a'], keyed: [...spec.keyed].reverse() };

function outcome(source: string): unknown {
  const compiled = environment.compile(source);
  if ('error' in compiled) {
    return compiled.issues?.split('\n')[0];
  }
  const asValue = (of: object) => fromJson({ metadata: { name: 'web' }, spec: of }, declaration);
  const result = compiled.program.evaluate({ self: asValue(spec), oldSelf: asValue(old) });
  return 'failure' in result ? result.failure : result.value;
}

describe('objects of a schema', () => {
  it.each([
    'self.metadata.name == "web" && self.spec.a__dash__b__dot__c__slash__d__underscores__e == "x" && self.spec.__namespace__ == "n"',
    'self.spec.namespace == "n" && has(self.spec.namespace) && self.spec.?loop.orValue(duration("0s")) == duration("1s")',
    '!has(self.spec.maybe) && !self.spec.?maybe.hasValue()',
    'type(self.spec.port) == string && self.spec.port.endsWith("%") && self.spec.whole == 1.0',
    'self.spec.since.getFullYear() == 2024 && self.spec.every == duration("1m30s") && self.spec.key == b"hi"',
    'self.spec.set == oldSelf.spec.set && self.spec.keyed == oldSelf.spec.keyed && self == oldSelf',
    '(self.spec.set + ["c", "a"]).size() == 3 && self.spec.set != ["a", "c"]',
    'self.spec.keyed.exists(x, x.name == "b" && x.value == 2) && has(self.spec.set) && self.spec.keyed[0].value == 1',
  ])('%s', (source) => {
    expect(outcome(source)).toBe(true);
  });

  it.each([
    ['self.spec.unknown == 1', "ERROR: <input>:1:10: undefined field 'unknown'"],
    ['self.spec.package == 1', "ERROR: <input>:1:10: undefined field 'package'"],
    ['self.spec.maybe == ""', 'no such key: maybe'],
    ['self.spec == 1', "ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(selfType.spec, int)'"],
    ['self.spec.whole == 1', "ERROR: <input>:1:17: found no matching overload for '_==_' applied to '(double, int)'"],
  ])('%s: %s', (source, refusal) => {
    expect(outcome(source)).toBe(refusal);
  });

  it('fail on bytes that are not base64', () => {
    expect(fromJson('!', declareSchema({ type: 'string', format: 'byte' }))).toBeInstanceOf(Failure);
  });

  it.each<readonly [Schema, number]>([
    [{ 'x-kubernetes-int-or-string': true, maxLength: 5 }, 20],
    [{ type: 'string', enum: ['a', 'ää'] }, 4],
  ])('%j has at most %d bytes', (bounded, sizeMax) => {
    expect(declareSchema(bounded)?.sizeMax).toBe(sizeMax);
  });

  it('hide a property without a type', () => {
    expect(declareSchema({ 'x-kubernetes-preserve-unknown-fields': true })).toBeUndefined();
    expect(declareSchema({ type: 'array', items: {} })).toBeUndefined();
  });
});

describe('escapeProperty', () => {
  it.each([
    ['spec', 'spec'],
    ['in', '__in__'],
    ['a__b', 'a__underscores__b'],
    ['a.b-c/d', 'a__dot__b__dash__c__slash__d'],
    ['1a', undefined],
    ['a b', undefined],
  ])('%s is written %s', (name, escaped) => {
    expect(escapeProperty(name)).toBe(escaped);
  });
});
