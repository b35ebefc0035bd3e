// On any input, a parser must return or throw its own error type. Inputs are sequences of its tokens, which reach
// deeper than random characters do.
import {
  applyJsonPatch,
  applyStrategicMerge,
  canonicalQuantity,
  JsonPathError,
  PATTERN_SIZE_MAX,
  PatchError,
  type PatchMeta,
  parseFieldSelector,
  parseJsonPath,
  parseLabelSelector,
  parseQuantity,
  patternSize,
  QuantityFormatError,
  SelectorError,
  valuesAtPath,
} from '@wherry/api';
import { cachedPattern, DYN, kubernetesEnvironment, patternProblem } from '@wherry/cel';
import { type Json, type JsonObject, jsonSyntaxProblem } from '@wherry/formats';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import { ProtobufError } from '../codecs/protobuf/errors.ts';

/** @param tokens separated by spaces; a space is a token too */
const textOf = (tokens: string): fc.Arbitrary<string> =>
  fc.array(fc.constantFrom(' ', ...tokens.split(' ')), { maxLength: 12 }).map((parts) => parts.join(''));

/** Undefined if the parser threw its own error type. */
function unlessRefused<T>(refusal: new (...given: never[]) => Error, run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof refusal) {
      return undefined;
    }
    throw error;
  }
}

const names = [
  'a',
  'name',
  'constructor',
  '__proto__',
  '$patch',
  '$retainKeys',
  '$setElementOrder/a',
  '$deleteFromPrimitiveList/a',
];
const { value: anyJson, object: anyObject } = fc.letrec<{ value: Json; object: JsonObject }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(null, 1, 'a', 'delete', 'replace'),
    fc.array(tie('value'), { maxLength: 3 }),
    tie('object'),
  ),
  object: fc.array(fc.tuple(fc.constantFrom(...names), tie('value')), { maxLength: 3 }).map(Object.fromEntries),
}));
const pointer = fc
  .array(fc.constantFrom('/a', '/name', '/0', '/-1', '/-', '/__proto__', '/length', '/'), { maxLength: 3 })
  .map((parts) => parts.join(''));
const operation = fc.record({
  op: fc.constantFrom('add', 'remove', 'replace', 'move', 'copy', 'test'),
  path: pointer,
  from: pointer,
  value: anyJson,
});
const merging: PatchMeta = {
  field: () => ({ meta: merging, mergeKey: 'name', merge: true, replace: false, retainKeys: true }),
};

const expression = fc.letrec<{ part: string }>((tie) => ({
  part: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(
      'x',
      '1',
      '-1',
      '2u',
      '0.5',
      "'a'",
      "''",
      "'(a'",
      "'%s'",
      "b'a'",
      'null',
      'true',
      '[]',
      '{}',
      '9223372036854775807',
    ),
    fc
      .tuple(
        fc.constantFrom(
          ...'A+B A==B A<B A/B A%B A&&B A[B] [A,B] {A:B} A?B:A dyn(A) int(A) A.?a A.size() A.map(x,B) A.all(x,B) A.matches(B) A.findAll(B) A.replace(B,B) A.split(B) A.join(B) A.format([B]) A.indexOf(B) A.slice(B,B) A.flatten() A.sort() A.distinct() A.sum() A.orValue(B) A-B quantity(A) duration(A)'.split(
            ' ',
          ),
        ),
        tie('part'),
        tie('part'),
      )
      .map(([form, one, other]) => `(${form.replace(/\b[AB]\b/g, (place) => (place === 'A' ? one : other))})`),
  ),
})).part;
const environment = kubernetesEnvironment({ x: DYN });

/** Declares a test for each parser. */
export function fuzzParsers(numRuns: number): void {
  const fuzz = <T>(what: string, input: fc.Arbitrary<T>, check: (given: T) => unknown): void =>
    it(what, () =>
      fc.assert(
        fc.property(input, (given) => void check(given)),
        { numRuns },
      ),
    );

  fuzz('selectors', textOf('a b/c constructor __proto__ = == != ! > < ( ) , in notin 1 \\'), (text) => {
    for (const { operator } of unlessRefused(SelectorError, () => parseLabelSelector(text))?.requirements ?? []) {
      expect(operator).toBeTypeOf('string');
    }
    unlessRefused(SelectorError, () => parseFieldSelector(text));
  });

  fuzz('quantities', textOf('0 1 9 999999999 . e E + - m n Ki Ei k'), (text) => {
    const canonical = unlessRefused(QuantityFormatError, () => canonicalQuantity(text));
    if (canonical !== undefined) {
      expect(parseQuantity(canonical).nano).toBe(parseQuantity(text).nano);
    }
  });

  fuzz('JSONPath', fc.tuple(textOf('.a .. . [ ] [0,0] [*] [?(@ )] == < \' " : -1 0 \\ @'), anyJson), ([text, value]) =>
    unlessRefused(JsonPathError, () => valuesAtPath(parseJsonPath(text), value)),
  );

  fuzz(
    'sizes of patterns',
    textOf('a (a|bc) ( (?: (?i) ) | * + ? {9} {2,30} {20,} {0} [ ] [a-z] [:alpha:] ^ \\Q \\E \\ \\pL \\x{41} { }'),
    (source) => {
      if (patternProblem(source) !== undefined) {
        return;
      }
      expect(cachedPattern(source).programFor('').programSize()).toBeLessThanOrEqual(
        Math.min(patternSize(source), PATTERN_SIZE_MAX),
      );
    },
  );

  fuzz(
    'expressions',
    fc.oneof(expression, textOf('x . ( ) [ ] { } : , ? \' " \\ r b 1 0x e - ! in has all')),
    (source) => {
      const compiled = environment.compile(source);
      if ('program' in compiled) {
        compiled.program.evaluate({ x: 'a' });
      }
    },
  );

  fuzz('JSON patches', fc.tuple(anyJson, fc.array(operation, { maxLength: 3 })), ([document, patch]) => {
    const before = JSON.stringify([document, patch]);
    // Also throws if the result is circular.
    JSON.stringify(unlessRefused(PatchError, () => applyJsonPatch(document, patch)));
    expect(JSON.stringify([document, patch])).toBe(before);
  });

  fuzz('strategic merge patches', fc.tuple(anyObject, anyObject), ([document, patch]) => {
    const before = JSON.stringify([document, patch]);
    unlessRefused(PatchError, () => applyStrategicMerge(document, patch, merging));
    expect(JSON.stringify([document, patch])).toBe(before);
  });

  fuzz('JSON texts', textOf('{ } [ ] "a" " : , 1 0 - . e true null \\ \\u'), (text) => {
    const isJson = unlessRefused(SyntaxError, () => JSON.parse(text)) !== undefined;
    expect(jsonSyntaxProblem(text) === undefined).toBe(isJson);
  });

  const wireBytes = fc.array(fc.oneof(fc.constantFrom(0x0a, 0x12, 0x1a, 0, 1, 2, 4, 0xff), fc.nat(255)), {
    maxLength: 40,
  });
  fuzz('protobuf', wireBytes, (bytes) => {
    const body = Buffer.from([...Buffer.from('k8s\0'), 0x12, bytes.length, ...bytes]);
    unlessRefused(ProtobufError, () => decodeProtobuf(body, { apiVersion: 'v1', kind: 'Pod' }));
  });
}
