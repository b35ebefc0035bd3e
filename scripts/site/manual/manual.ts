import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Eleventy from '@11ty/eleventy';
import * as pagefind from 'pagefind';
import { isPicture, siteFileOf } from '../../../packages/playground/src/course/site.ts';
import { layout, type Page } from './layout.ts';
import { type Files, rewriteLinks } from './links.ts';
import { escapeHtml, highlight, withAnchors } from './markup.ts';
import { INDEX, navigation, sources } from './navigation.ts';
import { shownPaths, sourceHtml } from './source-pages.ts';

/**
 * The manual, at `docs/`: the Markdown files below `root`, what they link to, and the search.
 * @param tell gets a sentence for each part that is done
 */
export async function manualFiles(root: string, version: string, tell?: (text: string) => void): Promise<Files> {
  const linked = new Set<string>();
  const pages = new Map<string, Page>();
  for (const [path, content] of await renderMarkdown(root)) {
    const { html, headings } = withAnchors(rewriteLinks(path, content, (target) => linked.add(target)));
    pages.set(path, { path, title: headings[0]?.html.replace('@wherry/', '') ?? escapeHtml(path), html, headings });
  }
  const manual = { version, pages, topics: navigation(readFileSync(join(root, INDEX), 'utf8'), [...pages.keys()]) };
  const texts = new Map([...pages].map(([path, page]) => [siteFileOf(path), layout(manual, page)]));
  tell?.(`The manual's ${pages.size} pages are rendered`);
  const files: Files = new Map([...texts, ...(await searchFiles(texts))]);
  tell?.('Its search is indexed');
  const shown = shownPaths(root, linked);
  for (const path of shown) {
    if (isPicture(path)) {
      files.set(siteFileOf(path), readFileSync(join(root, path)));
    } else if (!path.endsWith('.md')) {
      const page = { path, title: escapeHtml(path), html: sourceHtml(root, path, shown), headings: [] };
      files.set(siteFileOf(path), layout(manual, page));
    }
  }
  tell?.('The source files that it links to are rendered');
  return files.set('docs/manual.css', style());
}

/** @returns the HTML of each Markdown file, by its path */
async function renderMarkdown(root: string): Promise<ReadonlyMap<string, string>> {
  const paths = globSync(sources, { cwd: root, exclude: ['**/node_modules'] }).sort();
  // The files are passed as virtual templates, so that Eleventy neither searches the checkout nor reads data files in it.
  const eleventy = new Eleventy(import.meta.dirname, undefined, {
    configPath: false,
    config(config) {
      config.setTemplateFormats('md');
      config.amendLibrary('md', (markdown) => markdown.set({ highlight }).enable('code'));
      for (const path of paths) {
        config.addTemplate(path, readFileSync(join(root, path), 'utf8'), {
          templateEngineOverride: 'md',
          permalink: `/${siteFileOf(path)}`,
        });
      }
    },
  });
  eleventy.disableLogger();
  const rendered = new Map((await eleventy.toJSON()).map(({ url, content }) => [url, content]));
  return new Map(paths.map((path) => [path, rendered.get(`/${siteFileOf(path).replace(/index\.html$/, '')}`) ?? '']));
}

async function searchFiles(pages: ReadonlyMap<string, string>): Promise<Files> {
  const checked = <T extends { errors: string[] }>(result: T): T => {
    if (result.errors.length > 0) {
      throw new Error(`Cannot index the manual: ${result.errors.join('; ')}`);
    }
    return result;
  };
  try {
    const index = checked(await pagefind.createIndex({ keepIndexUrl: true })).index as pagefind.PagefindIndex;
    for (const [path, content] of pages) {
      checked(await index.addHTMLFile({ sourcePath: path.slice('docs/'.length), content }));
    }
    const { files } = checked(await index.getFiles());
    const used = files.filter(({ path }) => !/^pagefind-(ui|modular-ui|highlight)\./.test(path));
    return new Map(used.map(({ path, content }) => [`docs/pagefind/${path}`, content]));
  } finally {
    await pagefind.close();
  }
}

/** With the console's colours. */
function style(): string {
  const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');
  const colours = /^:root \{[^}]*\}/m.exec(read('../../../packages/console/page/page.css'));
  if (colours === null) {
    throw new Error("Cannot find the colours in the console's page.css");
  }
  return `${colours[0]}\n${read('manual.css')}`;
}
