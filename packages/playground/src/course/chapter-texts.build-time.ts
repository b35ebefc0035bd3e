// The explanations of the chapters' commands. They are loaded with the course, and the commands with the page.
import { basename } from 'node:path';
import type { ChapterText } from './lesson.ts';
import { numberedFiles } from './numbered-files.ts';
import { tryItAsLesson } from './read-chapter.ts';
import { readProse } from './read-prose.ts';

const files = numberedFiles('docs/learn');
const chapters = files.map(
  ({ name, path, text }): ChapterText => ({
    name,
    title: /^# (.+)/.exec(text)?.[1] ?? name,
    href: `docs/learn/${basename(path, '.md')}.html`,
    tryIt: readProse(tryItAsLesson(basename(path), text)),
  }),
);

export const sources = files.map(({ path }) => path);

export const text = JSON.stringify(chapters);
