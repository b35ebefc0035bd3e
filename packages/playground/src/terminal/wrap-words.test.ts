import { expect, test } from 'vitest';
import { wrapWords } from './wrap-words.ts';

test.each([
  ['pods "web" not found\n', 'pods "web"\nnot found\n'],
  ['  short\n\nend ', '  short\n\nend '],
  ['a deployment.apps/web is up', 'a\ndeployment.apps/web\nis up'],
  ['NAME   READY   STATUS', 'NAME   READY   STATUS'],
])('%j in ten columns is %j', (text, wrapped) => {
  expect(wrapWords(text, 10)).toBe(wrapped);
});
