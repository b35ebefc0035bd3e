// The expected values come from cel-go, in the base environment of Kubernetes v1.35.6.
import { expect, it } from 'vitest';
import { kubernetesEnvironment } from '../kubernetes/environment.ts';
import { fromJson } from '../schema/json.ts';
import { INT, listOf, STRING } from '../types/type.ts';

const environment = kubernetesEnvironment({ text: STRING, count: INT, counts: listOf(INT) });

function outcome(source) {
  const compiled = environment.compile(source);
  if ('error' in compiled) {
    throw new Error(compiled.error);
  }
  return compiled.program.evaluate({ text: null, count: null, counts: fromJson([1, null]) });
}

it.each([
  ['text.size()', ': size'],
  ['text + "a"', ': _+_'],
  ['"a" + text', ''],
  ['count > 0', ': _>_'],
  ['0 < count', ''],
  ['text.startsWith("a")', ''],
  ['text.matches("a")', ''],
  ['text.split(",")', ': split(null_type, string)'],
  ['double(count)', ': double(null_type)'],
  ['counts.sum()', ''],
  ['duration("1s") - null', ''],
  ['quantity("1").add(null)', ': add(kubernetes.Quantity, null_type)'],
  ['dyn(1).lowerAscii()', ': lowerAscii(int)'],
  ['dyn(optional.of("a")).orValue(1) + 1', ''],
  ['dyn(true) + 1', ': _+_'],
  ['dyn([dyn(1), dyn(1.5)]).sum()', ''],
])('%s finds no overload', (source, detail) => {
  expect(outcome(source).failure).toBe(`no such overload${detail}`);
});

it.each(['duration', 'timestamp'])('%s(null) does not compile', (name) => {
  expect(() => outcome(`int(${name}(null))`)).toThrow(`invalid ${name} argument`);
});

it.each([
  ['optional.of(1).orValue(1 / 0)', 1],
  ['optional.of(1).or(optional.of(1 / 0)).value()', 2],
])('%s does not evaluate the alternative', (source, cost) => {
  expect(outcome(source)).toEqual({ value: 1n, cost });
});
