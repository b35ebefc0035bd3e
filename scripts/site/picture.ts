// npm run site:picture: records docs/learn/playground.gif. It needs Debian's chromium and ffmpeg.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { launchChromium } from '../../tests/harness/chromium.ts';
import { root } from './browser-bundle.ts';

const ELECTION_STEPS = 6;

/** The leader dies and the election is stepped through; then a node dies, and its pod is replaced. */
async function play(page: Page, frame: (seconds: number) => Promise<void>): Promise<void> {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const shows = (selector: string, text: RegExp) => page.locator(selector).filter({ hasText: text }).first().waitFor();
  await shows('.service', /None of the last/);
  await frame(2);
  await press('Pause');
  await page.locator('.stores .card:has(.leader)').click();
  await frame(1);
  await press('Kill');
  for (let step = 0; step < ELECTION_STEPS; step++) {
    await press('Step');
    await frame(0.9);
  }
  await press('Play');
  await press('Activity');
  await shows('.stores .leader', /term 2/);
  await frame(1.5);
  await press('Undo');
  await shows('aside', /having lasted/);
  await frame(1.5);
  for (const word of ['fault ', 'add ', 'kill-node ', 'node-2 ', '--for ', '1h']) {
    await page.locator('.xterm-helper-textarea').pressSequentially(word);
    await frame(0.2);
  }
  await page.keyboard.press('Enter');
  await shows('.service', /[1-9]\d* of the last/);
  await frame(1.5);
  await page.getByLabel('Speed').selectOption('60');
  await shows('.node', /NotReady/);
  await frame(1.5);
  await shows('.node', /Terminating/);
  await shows('.service', /3\/\d ready/);
  await frame(3.5);
}

const folder = await mkdtemp(join(tmpdir(), 'wherry-picture-'));
const server = spawn('sh', [join(root, 'wherry'), 'playground'], { stdio: ['ignore', 'pipe', 'inherit'] });
const browser = await launchChromium();
try {
  const { value: url } = await createInterface({ input: server.stdout })[Symbol.asyncIterator]().next();
  if (url === undefined) throw new Error('"wherry playground" has failed');
  const page = await browser.newPage({ viewport: { width: 1320, height: 780 } });
  page.setDefaultTimeout(180_000);
  await page.goto(url);
  const frames: string[] = [];
  await play(page, async (seconds) => {
    // The map follows within this time.
    await page.waitForTimeout(600);
    await page.screenshot({ path: join(folder, `${frames.length}.png`) });
    frames.push(`file ${frames.length}.png\nduration ${seconds}\n`);
  });
  await writeFile(join(folder, 'frames.txt'), `${frames.join('')}file ${frames.length - 1}.png\n`);
  const palette = 'split[a][b];[a]palettegen=max_colors=96[p];[b][p]paletteuse=dither=none';
  const input = ['-v', 'error', '-y', '-f', 'concat', '-i', join(folder, 'frames.txt')];
  execFileSync('ffmpeg', [...input, '-vf', palette, '-fps_mode', 'vfr', join(root, 'docs/learn/playground.gif')]);
} finally {
  server.kill();
  await browser.close();
  await rm(folder, { recursive: true });
}
