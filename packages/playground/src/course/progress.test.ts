import { expect, test } from 'vitest';
import { noProgress, parseProgress } from './progress.ts';

test.each([null, '', '{', 'null', '7', '"text"', '[]', '{"lessons":null,"challenges":"solved"}'])(
  '%j is no progress',
  (json) => expect(parseProgress(json)).toEqual(noProgress),
);

test('a damaged entry does not take the others with it', () => {
  const json = JSON.stringify({ lessons: { a: 'right', b: {}, c: 'wrong' }, challenges: { d: 'solved', e: 'right' } });
  expect(parseProgress(json)).toEqual({ lessons: { a: 'right', c: 'wrong' }, challenges: { d: 'solved' } });
});
