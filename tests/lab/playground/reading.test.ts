// The words that matter can be read: none is cut off, and no page scrolls sideways.
import { roughly } from '@wherry/formats';
import { compareRuns, readExperiment, renderComparison, renderReport, stepMs } from '@wherry/lab';
import { simulate } from '@wherry/simulation/lab';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { pageAssets } from '../../../packages/clusters/src/lab/runs.ts';
import { repository } from '../../harness/repository.ts';
import { cutTexts, startSite } from './site.ts';

let site: Awaited<ReturnType<typeof startSite>>;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site?.close());
afterEach(() => expect(site.mishaps.splice(0)).toEqual([]));

const laptop = { width: 1280, height: 800 };
const phone = { width: 390, height: 844 };

async function visit(viewport) {
  const user = await site.open(site.url, { viewport, reducedMotion: 'reduce' });
  onTestFinished(() => user.page.context().close());
  await user.shows('.service', 'kubernetes');
  const showPane = async (name) => {
    if (viewport === phone) {
      await user.page.locator('.panes').getByText(name).click();
    }
  };
  return { ...user, showPane };
}

test.each([laptop, phone])('at $width pixels no state, countdown or sentence of a dialog is cut', async (viewport) => {
  const { page, enter, shows, press, showPane } = await visit(viewport);
  await showPane('Terminal');
  await enter('create deployment broken --image wherry/client:1; run absent --image wherry/echo:99', 'absent created');
  await enter('fault add partition controller-manager-1 apiserver --for 5m', 'ends');
  await showPane('Map');
  await shows('.countdown', 'gives up the Lease');
  await press('Pause');
  expect(await cutTexts(page)).toEqual([]);
  await press('Share');
  expect(await page.locator('dialog').evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0);
});

test("a phone's terminal breaks its lines between words", async () => {
  const { page, enter, showPane } = await visit(phone);
  await showPane('Terminal');
  await enter('get deployments.apps absent-application-of-the-shop --namespace default', 'found');
  const rows = await page.locator('.xterm-rows > div').allTextContents();
  const words = rows.flatMap((row) => row.trim().split(/\s+/));
  expect(words).toEqual(expect.arrayContaining(['--namespace', '"absent-application-of-the-shop"', '(NotFound):']));
});

test("a report has the terminal's times, and a comparison fits a phone", async () => {
  const file = `title: The leader dies
cluster: { stores: 3 }
steps:
  - { fault: kill, target: store-leader, for: 20s }
  - until: { leader: store, changed: true }
`;
  const options = { nextTurn: setImmediate, profile: 'upstream', signal: new AbortController().signal };
  const runs = [];
  for (const seed of [1, 2]) {
    const given = { ...options, seed, command: '', node: '', onStep: () => undefined };
    const result = await simulate(readExperiment('leader', file, true), given);
    runs.push({ name: `20270105-193000-an-experiment-with-a-long-name-${seed}`, result });
  }
  const results = runs.map(({ result }) => result);
  const { page } = await site.open('about:blank', { viewport: phone });
  onTestFinished(() => page.context().close());
  const context = { root: repository };

  await page.setContent(renderReport(results[0], pageAssets(context, 'report.js')));
  const shown = await page.locator('.steps > li > :last-child').nth(1).textContent();
  expect(shown).toBe(roughly(stepMs(results[0].steps[1])));

  await page.reload();
  await page.setContent(renderComparison(compareRuns(runs), results, pageAssets(context, 'compare.js')));
  await page.getByRole('heading', { name: /^B: .*seed 2$/ }).waitFor();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phone.width);
});
