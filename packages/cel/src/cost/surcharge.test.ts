import { expect, it } from 'vitest';
import { kubernetesEnvironment } from '../kubernetes/environment.ts';
import type { Outcome } from '../program/environment.ts';
import { STRING } from '../types/type.ts';

function evaluate(source: string, text = ''): Outcome {
  const compiled = kubernetesEnvironment({ text: STRING }).compile(source);
  if ('error' in compiled) {
    throw new Error(compiled.error);
  }
  return compiled.program.evaluate({ text });
}

it.each(['text.charAt(0)', 'text.size()', 'isURL(text)', 'double(text)', 'format.uuid().validate(text)'])(
  '%s costs the same up to 10,000 characters, and by length beyond',
  (source) => {
    const [short, long, longer] = [10, 10_000, 40_000].map((length) => evaluate(source, '1'.repeat(length)).cost);
    expect([long, longer]).toEqual([short, short + 1_000]);
  },
);

it('charges for the digits that a format’s precision asks for, before they are written', () => {
  expect(evaluate("'%.100000000f'.format([1.5])")).toMatchObject({ costExceeded: true });
  expect(evaluate("'%%.100000000f %.2f'.format([1.5])")).toMatchObject({ value: '%.100000000f 1.50' });
});
