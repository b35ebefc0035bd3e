import { posix } from 'node:path';
import { siteFileOf } from '../../../packages/playground/src/course/site.ts';

/** The files of the site, by path. */
export type Files = Map<string, string | Uint8Array>;

const LINK = /(?<=<(?:a|img|link|script|source|video)\b[^>]* )(href|src)="([^"]*)"/g;
/** The Markdown links to where `wherry playground` serves it. In the site it is the page above the manual. */
const PLAYGROUND = 'http://127.0.0.1:8470/';
const isExternal = (url: string): boolean => /^([a-z]+:|\/\/)/i.test(url);

export const relativeUrl = (from: string, to: string): string =>
  encodeURI(posix.relative(`/${posix.dirname(from)}`, `/${to}`));

function resolve(from: string, url: string): { path: string; anchor: string | undefined } {
  const [path = '', anchor] = url.split('#').map(decodeURIComponent);
  return { path: path === '' ? from : posix.join(from, '..', path).replace(/\/$/, ''), anchor };
}

/**
 * Turns the links of a Markdown file's HTML, which lead to the repository's files, into links within the site.
 * @param onTarget is called with each of those files
 */
export function rewriteLinks(page: string, html: string, onTarget: (path: string) => void): string {
  return html.replace(LINK, (whole, attribute: string, url: string) => {
    if (url.startsWith(PLAYGROUND)) {
      return `${attribute}="${relativeUrl(siteFileOf(page), 'index.html')}${url.slice(PLAYGROUND.length)}" target="_blank"`;
    }
    if (isExternal(url) || url.startsWith('#')) {
      return whole;
    }
    const { path, anchor } = resolve(page, url);
    onTarget(path);
    // A range of lines leads to its first.
    const fragment = anchor === undefined ? '' : `#${encodeURI(anchor.replace(/^(L\d+)-L\d+$/, '$1'))}`;
    return `${attribute}="${relativeUrl(siteFileOf(page), siteFileOf(path))}${fragment}"`;
  });
}

/** Links to a missing file or anchor, and whatever a page would load from another host. */
export function brokenLinks(files: Files): string[] {
  const exists = (path: string, anchor: string | undefined): boolean =>
    files.has(path) && (anchor === undefined || String(files.get(path)).includes(` id="${anchor}"`));
  return [...files].flatMap(([page, html]) => {
    if (!page.startsWith('docs/') || !page.endsWith('.html')) {
      return [];
    }
    return [...String(html).matchAll(LINK)].flatMap(([, attribute, url = '']) => {
      if (isExternal(url)) {
        return attribute === 'src' ? [`${page} loads ${url}`] : [];
      }
      const { path, anchor } = resolve(page, url);
      // The playground reads its fragment itself.
      return exists(path, path === 'index.html' ? undefined : anchor) ? [] : [`${page} links to ${url}`];
    });
  });
}
