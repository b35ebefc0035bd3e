// A teacher may begin with a copy of the built-in course, so that must pass `wherry course check`.
import { expect, test } from 'vitest';
import { builtInFiles } from '../../../packages/playground/src/course/built-in.ts';
import { textFolder } from '../../../packages/playground/src/course/folder.ts';
import { challengeCatalog, lessons } from '../../../packages/playground/src/course/lessons.ts';
import { checkCourse, readAlone } from '../../../packages/playground/src/index.ts';

test.each([...lessons, ...challengeCatalog.filter(({ whyNot }) => !whyNot)])('$file passes', async ({ file }) => {
  const { course } = readAlone(textFolder(builtInFiles), file);
  const options = { nextTurn: setImmediate, signal: new AbortController().signal };
  const [{ verdict, text }] = await Array.fromAsync(checkCourse(course, options));
  expect(verdict, text).toBe('passed');
});
