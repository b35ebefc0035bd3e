import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ensureSite } from '../../../packages/cli/src/bundles/site.ts';
import { siteServer } from '../../../packages/cli/src/course/site-server.ts';
import { launchChromium } from '../../harness/chromium.ts';
import { repository } from '../../harness/repository.ts';

test("the manual's search and sidebar work below a subpath, at a phone's width, with no other request", async () => {
  const folder = await ensureSite({ root: repository, node: process.execPath, environment: process.env });
  const server = siteServer(join(folder, '..'));
  onTestFinished(() => server.close());
  const base = `${await server.listen({ host: '127.0.0.1', port: 0 })}/${folder.split('/').at(-1)}/`;
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 360, height: 700 } });
  const problems = [];
  page.on('request', (request) => request.url().startsWith(base) || problems.push(request.url()));
  page.on('response', (response) => response.status() < 400 || problems.push(response.url()));
  page.on('pageerror', (error) => problems.push(error));

  await page.goto(`${base}docs/`);
  await page.keyboard.press('Control+k');
  await page.locator('dialog input:focus').fill('NetworkPolicy');
  expect(await page.locator('dialog a').first().getAttribute('href')).toMatch(/use\/networking\.html/);
  await page.locator('dialog input:focus').fill('pre-vote');
  await page.locator('dialog a[href$="3-return.html"]').first().click();
  await page.waitForURL(`${base}docs/learn/course/3-return.html*`);
  await page.getByRole('button', { name: 'Pages' }).click();
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Challenges' }).click();
  await page.waitForURL(`${base}docs/learn/lab/challenges.html`);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  expect(problems).toEqual([]);
});
