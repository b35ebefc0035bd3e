import { describe, expect, it } from 'vitest';
import { facts } from '../index.ts';
import { equalByAmounts } from './spellings.ts';

const { node } = facts.definition('io.k8s.api.core.v1.PodSpec');
const spec = (limits, rest = {}) => ({ containers: [{ name: 'a', resources: { limits }, ...rest }] });

describe('equalByAmounts', () => {
  it.each([
    ['two spellings of an amount', spec({ memory: '1Ki', cpu: '1.125' }), spec({ cpu: '1125m', memory: '1024' })],
    ['an undefined field and an absent one', spec({ cpu: '1' }, { image: undefined }), spec({ cpu: '1000m' })],
    ['the same text that is no quantity', spec({ cpu: '1', memory: 'x' }), spec({ cpu: '1000m', memory: 'x' })],
  ])('takes %s as equal', (_, left, right) => {
    expect(equalByAmounts(node, left, right)).toBe(true);
    expect(equalByAmounts(node, right, left)).toBe(true);
  });

  it.each([
    ['two amounts', spec({ memory: '1Ki' }), spec({ memory: '1k' })],
    ['two texts that are no quantities', spec({ memory: 'x' }), spec({ memory: 'y' })],
    ['two spellings in a field that is no quantity', spec({}, { image: '1Ki' }), spec({}, { image: '1024' })],
    ['maps of which one has a further key', spec({ cpu: '1' }), spec({ cpu: '1000m', memory: '0' })],
    ['lists of which one has a further item', spec({}), { containers: [...spec({}).containers, { name: 'b' }] }],
  ])('tells %s apart', (_, left, right) => {
    expect(equalByAmounts(node, left, right)).toBe(false);
    expect(equalByAmounts(node, right, left)).toBe(false);
  });
});
