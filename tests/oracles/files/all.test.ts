import { expect, it } from 'vitest';
import { compare } from './compare.ts';
import { subjects } from './subjects/index.ts';

it.each(subjects)('$name: each mistake has the outcome that it has upstream', async (subject) => {
  expect(await compare(subject)).toEqual([]);
});
