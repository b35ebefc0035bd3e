import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './sources.ts';

const DESIGN_WORDS_MAX = 1_000;

const pages = globSync(['*.md', '{docs,deploy,examples,tests}/**/*.md', 'packages/*/*.md'], { cwd: root });
const proseOf = (page) => readFileSync(join(root, page), 'utf8').replace(/^```[\s\S]*?^```/gm, '');

/** The anchors that GitHub gives a page's headings. */
const anchorsOf = (page) =>
  [...proseOf(page).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

it('has no link to a missing file or heading', () => {
  expect(pages).toContain('README.md');
  const dead = pages.flatMap((page) =>
    [...proseOf(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]*))?\)/g)].flatMap(([link, path, anchor]) => {
      const target = path === '' ? page : join(page, '..', path);
      const works = existsSync(join(root, target)) && (anchor === undefined || anchorsOf(target).includes(anchor));
      return works ? [] : [`${page}: ${link}`];
    }),
  );
  expect(dead).toEqual([]);
});

it(`keeps each DESIGN.md within ${DESIGN_WORDS_MAX} words`, () => {
  const wordsOf = (page) => proseOf(page).match(/\S*[\p{L}\p{N}]\S*/gu).length;
  const designs = pages.filter((page) => page.endsWith('DESIGN.md'));
  expect(designs.filter((page) => wordsOf(page) > DESIGN_WORDS_MAX)).toEqual([]);
});
