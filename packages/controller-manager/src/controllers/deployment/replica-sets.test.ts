import { expect, it } from 'vitest';
import { sameTemplate } from './replica-sets.ts';

const template = (memory, rest = {}) => ({
  spec: { containers: [{ name: 'c', resources: { limits: { memory } }, ...rest }] },
});

it('templates are the same if their amounts are, whatever their spellings and empty lists', () => {
  expect(sameTemplate(template('1Ki'), template('1024', { env: [] }))).toBe(true);
  expect(sameTemplate(template('1Ki'), template('1k'))).toBe(false);
});
