import { afterEach, describe, expect, it, vi } from 'vitest';
import { kubernetesEnvironment } from '../kubernetes/environment.ts';
import type { Outcome } from '../program/environment.ts';
import { toJson } from '../schema/to-json.ts';
import { STRING } from '../types/type.ts';

const environment = kubernetesEnvironment({ text: STRING });
const exceeded = { failure: 'operation cancelled: actual cost limit exceeded', costExceeded: true };

function evaluate(source: string, text: string, costMax?: number): Outcome {
  const compiled = environment.compile(source);
  if ('error' in compiled) {
    throw new Error(compiled.error);
  }
  return compiled.program.evaluate({ text }, costMax);
}

afterEach(() => vi.restoreAllMocks());

describe('findAll', () => {
  it.each([
    ['[a-z]+', 'ab 12 '.repeat(50)],
    ['[a-z]+', 'ab 😀😀😀 '.repeat(10_000)],
    ['[a-z]+', 'ab😀😀😀'.repeat(10_000)],
    ['foo[0-9]+|bar[0-9]+', 'bar1 '.repeat(5_000)],
    ['ab', 'ab '.repeat(10_000)],
  ])('of %s finds every match for the cost of one search', (pattern, text) => {
    const all = evaluate(`text.findAll('${pattern}')`, text);
    expect('value' in all && toJson(all.value)).toEqual(text.match(new RegExp(pattern, 'g')));
    const [many, one] = ['findAll', 'find'].map((name) => evaluate(`text.${name}('${pattern}').size()`, text).cost);
    expect(many).toBe(one);
  });

  it('is charged for the text that its searches read again', () => {
    const [short, long] = [500, 1_000].map((length) => evaluate("text.findAll('a*b|a').size()", 'a'.repeat(length)));
    expect(long).toMatchObject({ value: 1_000n });
    expect(long.cost).toBeGreaterThan(3.5 * short.cost);
  });

  it('exceeds the cost limit in a loop of calls that each stay below it', () => {
    const source = "lists.range(100).all(i, text.findAll('a*b|a').size() > 0)";
    expect(evaluate(source, 'a'.repeat(300), 100_000)).toMatchObject(exceeded);
  });

  it('stops a quadratic search, and returns no partial list even under a higher cost limit', () => {
    expect(evaluate("text.findAll('a*b|a').size()", 'a'.repeat(200_000), 1e12)).toMatchObject(exceeded);
  });

  it('scans the text once for a literal of the pattern that never occurs', () => {
    const text = 'bar1 '.repeat(1_000);
    const indexOf = vi.spyOn(String.prototype, 'indexOf');
    const outcome = evaluate("text.findAll('foo[0-9]+x|bar[0-9]+').size()", text);
    const scans = indexOf.mock.calls.filter(([literal]) => literal === 'foo').length;
    expect([outcome, scans]).toMatchObject([{ value: 1_000n }, 1]);
  });
});
