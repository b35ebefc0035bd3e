import { matchesGlob, posix } from 'node:path';

/** The Markdown files of the manual. */
export const sources = ['*.md', '{docs,deploy,examples,tests}/**/*.md', 'packages/*/*.md'];

export const INDEX = 'docs/README.md';

/** For the pages that the index does not list. */
const otherTopics = { Packages: 'packages/**', 'Test suites': 'tests/**', More: '**' };

export interface Topic {
  readonly title: string;
  /** Markdown files. */
  readonly pages: readonly string[];
}

/**
 * The sidebar. Each section of the index is a topic, and a page is listed at the first link to it.
 * @param index the text of {@link INDEX}
 */
export function navigation(index: string, pages: readonly string[]): readonly Topic[] {
  const unlisted = new Set(pages.toSorted());
  const take = (paths: readonly string[]): string[] => paths.filter((path) => unlisted.delete(path));
  const links = (text: string): string[] =>
    [...text.matchAll(/\]\(([^)#]+)/g)].map(([, target = '']) => posix.join('docs', target));
  const [introduction = '', ...sections] = index.split(/^## /m);
  return [
    { title: 'Start', pages: take([INDEX, ...links(introduction)]) },
    ...sections.map((section) => ({ title: section.split(/\r?\n/, 1).join(), pages: take(links(section)) })),
    ...Object.entries(otherTopics).map(([title, pattern]) => ({
      title,
      pages: take([...unlisted].filter((page) => matchesGlob(page, pattern))),
    })),
  ].filter((topic) => topic.pages.length > 0);
}
