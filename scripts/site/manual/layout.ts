import { siteFileOf } from '../../../packages/playground/src/course/site.ts';
import { relativeUrl } from './links.ts';
import type { Heading } from './markup.ts';
import type { Topic } from './navigation.ts';

export interface Page {
  /** In the repository. */
  readonly path: string;
  /** HTML, as is `html`. */
  readonly title: string;
  readonly html: string;
  readonly headings: readonly Heading[];
}

export interface Manual {
  readonly version: string;
  readonly topics: readonly Topic[];
  /** By path. */
  readonly pages: ReadonlyMap<string, Page>;
}

/** A longer table of contents has only the second level. */
const CONTENTS_MAX = 40;

export function layout({ version, topics, pages }: Manual, { path, title, html, headings }: Page): string {
  const url = (file: string): string => relativeUrl(siteFileOf(path), file);
  const link = (page: string, attributes = ''): string =>
    `<a href="${url(siteFileOf(page))}"${attributes}>${pages.get(page)?.title}</a>`;
  const sidebar = topics.map((topic) => {
    const items = topic.pages.map((page) => `<li>${link(page, page === path ? ' aria-current="page"' : '')}</li>`);
    const open = topic.pages.includes(path) ? ' open' : '';
    return `<details${open}><summary>${topic.title}</summary><ul>${items.join('')}</ul></details>`;
  });
  const order = topics.flatMap((topic) => topic.pages);
  const neighbour = (rel: string, offset: number): string => {
    const page = pages.has(path) ? order[order.indexOf(path) + offset] : undefined;
    return page === undefined ? '' : link(page, ` rel="${rel}"`);
  };
  // Pagefind indexes only pages with this mark.
  const kind = pages.has(path) ? `data-pagefind-body${weightOf(path)}` : 'class="source"';
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Wherry manual</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${url('docs/pagefind/pagefind-component-ui.css')}">
<link rel="stylesheet" href="${url('docs/manual.css')}">
<script defer src="${url('docs/pagefind/pagefind-component-ui.js')}"></script>
<a class="skip" href="#_text">Skip to the text</a>
<header>
<button popovertarget="_pages">Pages</button>
<a class="home" href="${url('docs/index.html')}">Wherry <span>manual</span></a>
<pagefind-modal-trigger></pagefind-modal-trigger>
<a href="${url('index.html')}">Playground</a>
</header>
<pagefind-modal></pagefind-modal>
<nav id="_pages" aria-label="Pages" popover>${sidebar.join('\n')}</nav>
<main id="_text" ${kind}>
${html}
</main>
${contents(headings)}
<footer>
<nav aria-label="Previous and next page">${neighbour('prev', -1)}${neighbour('next', 1)}</nav>
Wherry ${version} · <a href="${url('LICENSE.txt')}">Licence</a> ·
<a href="${url('THIRD-PARTY-NOTICES.txt')}">Third-party notices</a>
</footer>
</html>
`;
}

/** A search finds the users' pages before the notes on design and tests, which are short and so would rank higher. */
const weightOf = (path: string): string => (/^(packages|tests)\//.test(path) ? ' data-pagefind-weight="0.2"' : '');

function contents(headings: readonly Heading[]): string {
  const levelMax = headings.length > CONTENTS_MAX ? 2 : 3;
  const items = headings
    .filter(({ level }) => level > 1 && level <= levelMax)
    .map(({ level, id, html }) => `<li class="level-${level}"><a href="#${id}">${html}</a></li>`);
  if (items.length < 2) {
    return '';
  }
  return `<nav class="contents" aria-label="On this page"><b>On this page</b><ul>${items.join('')}</ul></nav>`;
}
