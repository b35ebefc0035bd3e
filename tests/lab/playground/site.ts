// The playground's files on a plain static server, below a subpath, and its page in Chromium.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { playgroundFiles } from '../../../scripts/site/playground.ts';
import { launchChromium } from '../../harness/chromium.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';

export const VERSION = '0.0.0+test';
const SUBPATH = '/some/subpath/';
const types = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

export async function serveSite(version = VERSION) {
  const { files } = await playgroundFiles(version);
  /** Exceptions, violations of the content security policy, and requests for anything but the site's files. */
  const mishaps = [];
  const server = createServer(({ url }, response) => {
    const name = url.replace(SUBPATH, '') || 'index.html';
    if (!files.has(name)) {
      mishaps.push(`request for ${url}`);
    }
    response.writeHead(files.has(name) ? 200 : 404, { 'content-type': types[extname(name)] ?? 'text/plain' });
    response.end(files.get(name));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${server.address().port}${SUBPATH}`;
  return { url, files, mishaps, close: () => server.close() };
}

export async function startSite(version = VERSION) {
  const { url, files, mishaps, close } = await serveSite(version);
  const browser = await launchChromium();
  return {
    url,
    files,
    browser,
    mishaps,
    /** Each has a browser profile of its own. */
    async open(link = url, options = {}) {
      const page = await browser.newPage({ viewport: { width: 1400, height: 880 }, ...options });
      page.setDefaultTimeout(DEADLINE_MS);
      page.on('pageerror', (error) => mishaps.push(error.message));
      page.on('console', (message) => message.type() === 'error' && mishaps.push(message.text()));
      page.on('request', (request) => request.url().includes(new URL(url).origin) || mishaps.push(request.url()));
      await page.goto(link);
      return userOf(page);
    },
    async close() {
      await browser.close();
      close();
    },
  };
}

function userOf(page) {
  const press = (name) => page.getByRole('button', { name, exact: true }).first().click();
  const shows = (selector, text) => page.locator(selector).filter({ hasText: text }).first().waitFor();
  return {
    page,
    press,
    shows,
    /** Types a line, and waits until the terminal shows a text. */
    async enter(line, expected) {
      await page.locator('.xterm-helper-textarea').pressSequentially(`${line}\n`);
      await shows('.xterm-rows', expected);
    },
    /** The link and the trace that the dialog shows. */
    async share() {
      await press('Share');
      const link = await page.getByLabel('Link', { exact: true }).inputValue();
      const trace = await page.locator('dialog code').first().textContent();
      await page.keyboard.press('Escape');
      return { link, trace };
    },
  };
}

/** The states and countdowns on the map that reach beyond an element which hides its overflow. */
export function cutTexts(page) {
  return page.evaluate(() => {
    const isCut = (element) => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const text = range.getBoundingClientRect();
      for (let around = element; !around.matches('.map'); around = around.parentElement) {
        const box = around.getBoundingClientRect();
        const isLimit = around.matches('.card') || getComputedStyle(around).overflowX === 'hidden';
        if (isLimit && (text.right > box.right + 1 || text.bottom > box.bottom + 3)) {
          return true;
        }
      }
      return false;
    };
    const all = [...document.querySelectorAll('.map :is(.status, .countdown, .leader, .election)')];
    return all.filter((each) => each.checkVisibility() && isCut(each)).map(({ textContent }) => textContent);
  });
}
