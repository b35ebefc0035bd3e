// The repository has no public URL, so the site has a page for each file and folder that the manual links to.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { siteFileOf } from '../../../packages/playground/src/course/site.ts';
import { relativeUrl } from './links.ts';
import { escapeHtml, highlight } from './markup.ts';

/** The linked paths that exist, and the files directly in those that are folders, except tests. */
export function shownPaths(root: string, linked: Iterable<string>): ReadonlySet<string> {
  const shown = [...linked].flatMap((path) => {
    const found = path.startsWith('..') ? undefined : statSync(join(root, path), { throwIfNoEntry: false });
    if (found?.isDirectory() !== true) {
      return found === undefined ? [] : [path];
    }
    const files = entriesOf(root, path).filter((entry) => entry.isFile() && !entry.name.endsWith('.test.ts'));
    return [path, ...files.map(({ name }) => join(path, name))];
  });
  return new Set(shown);
}

/** Vagrant and docker-compose leave an administrator's kubeconfig in the checkout. */
const unpublished = /^(\.|node_modules$|kubeconfig$)/;

const entriesOf = (root: string, folder: string) =>
  readdirSync(join(root, folder), { withFileTypes: true }).filter(({ name }) => !unpublished.test(name));

export function sourceHtml(root: string, path: string, shown: ReadonlySet<string>): string {
  const link = (target: string, text: string): string =>
    shown.has(target) && target !== path
      ? `<a href="${relativeUrl(siteFileOf(path), siteFileOf(target))}">${escapeHtml(text)}</a>`
      : escapeHtml(text);
  const parts = path.split('/').map((part, index, all) => link(all.slice(0, index + 1).join('/'), part));
  const title = `<h1>${parts.join('/<wbr>')}</h1>`;
  if (statSync(join(root, path)).isDirectory()) {
    const items = entriesOf(root, path).map(
      (entry) => `<li>${link(join(path, entry.name), entry.name + (entry.isDirectory() ? '/' : ''))}</li>`,
    );
    return `${title}<ul class="listing">${items.join('\n')}</ul>`;
  }
  const lines = highlight(readFileSync(join(root, path), 'utf8').trimEnd(), extname(path).slice(1))
    .split('\n')
    .map((line, index) => `<a id="L${index + 1}" href="#L${index + 1}" tabindex="-1"></a>${line}`);
  return `${title}<pre class="lines"><code>${lines.join('\n')}</code></pre>`;
}
