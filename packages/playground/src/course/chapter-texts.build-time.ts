// The explanations of the chapters' commands. They are loaded with the course, and the commands with the page.
import { basename } from 'node:path';
import type { ChapterText } from './lesson.ts';
import { numberedFiles } from './numbered-files.ts';
import { tryItAsLesson } from './read-chapter.ts';
import { blocksOf, manualLink, type Names, readProse } from './read-prose.ts';

/** The build of the manual checks the chapters' links. */
const names: Names = {
  command: (line) => ({ line, files: [] }),
  link: (href) => manualLink('chapter.md', href, () => true),
};

const files = numberedFiles('docs/learn');
const chapters = files.map(
  ({ name, path, text }): ChapterText => ({
    name,
    title: /^# (.+)/.exec(text)?.[1] ?? name,
    href: `docs/learn/${basename(path, '.md')}.html`,
    tryIt: readProse(path, blocksOf(tryItAsLesson(basename(path), text)), names),
  }),
);

export const sources = files.map(({ path }) => path);

export const text = JSON.stringify(chapters);
