// npm run site:picture [-- playground|study]: makes the README's pictures. It needs Debian's chromium and ffmpeg.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { launchChromium } from '../../tests/harness/chromium.ts';
import { root } from './browser-bundle.ts';

const STUDY = 'lab run api-outage --simulate --set outage=2s,5s,20s,1m,5m --seeds 3';
/** A lesson is recorded this often. A frame lasts longer if it has a new sentence to read. */
const FRAME_EVERY_MS = 700;
/** The map follows a sentence within this time. */
const FOLLOW_MS = 400;
const FRAME_SECONDS = 0.55;
const READ_SECONDS = 2.2;
const FRAMES_MAX = 400;
/** Of the frames under one sentence this many are kept, so that a busy machine makes the animation no longer. */
const KEPT_MAX = 9;

interface Frame {
  readonly file: string;
  readonly seconds: number;
}

const wherry = join(root, 'wherry');

/** The whole cluster; then the lessons in which the store's leader is killed, and in which a node dies. */
async function play(page: Page, frame: (seconds: number) => Promise<void>): Promise<void> {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const shows = (selector: string, text: RegExp) => page.locator(selector).filter({ hasText: text }).first().waitFor();
  const lesson = async (title: RegExp, answer: number, lastSentence: RegExp) => {
    await press(title);
    await shows('.course [role=status]', /Choose an answer/);
    await page.getByRole('radio').nth(answer).check();
    await frame(READ_SECONDS);
    await press('Run the experiment');
    let sentence = '';
    while (!lastSentence.test(await page.locator('.narration').innerText())) {
      const next = (await page.locator('.caption, .guide').allInnerTexts()).join().replace('slow motion', '').trim();
      if (next !== sentence) {
        await page.waitForTimeout(FOLLOW_MS);
      }
      await Promise.all([frame(next === sentence ? FRAME_SECONDS : READ_SECONDS), page.waitForTimeout(FRAME_EVERY_MS)]);
      sentence = next;
    }
    await page.waitForTimeout(FOLLOW_MS);
    await frame(1.5 * READ_SECONDS);
  };
  await shows('.service', /None of the last \d\d/);
  await frame(3);
  await lesson(/Raft and its leader/, 1, /has won the election/);
  await press('All lessons and challenges');
  await lesson(/A node dies/, 2, /Four pods are ready again/);
}

function thinned(frames: readonly Frame[]): readonly Frame[] {
  const sentences: Frame[][] = [];
  for (const frame of frames) {
    if (frame.seconds === FRAME_SECONDS) {
      sentences.at(-1)?.push(frame);
    } else {
      sentences.push([frame]);
    }
  }
  return sentences.flatMap((own) => own.filter((_, index) => index % Math.ceil(own.length / KEPT_MAX) === 0));
}

async function recordPlayground(page: Page, folder: string): Promise<void> {
  const server = spawn('sh', [wherry, 'playground'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const frames: Frame[] = [];
  try {
    const { value: url } = await createInterface({ input: server.stdout })[Symbol.asyncIterator]().next();
    if (url === undefined) {
      throw new Error('"wherry playground" has failed');
    }
    await page.setViewportSize({ width: 1400, height: 900 });
    await page.goto(url);
    await play(page, async (seconds) => {
      if (frames.length === FRAMES_MAX) {
        throw new Error(`The lessons have not ended within ${FRAMES_MAX} frames`);
      }
      const file = `${frames.length}.png`;
      await page.screenshot({ path: join(folder, file) });
      frames.push({ file, seconds });
    });
    await page.goto('about:blank');
  } finally {
    server.kill();
  }
  const lines = thinned(frames).map(({ file, seconds }) => `file ${file}\nduration ${seconds}\n`);
  await writeFile(join(folder, 'frames.txt'), `${lines.join('')}file ${frames.at(-1)?.file}\n`);
  const palette = 'split[a][b];[a]palettegen=max_colors=96[p];[b][p]paletteuse=dither=none';
  const input = ['-v', 'error', '-y', '-f', 'concat', '-i', join(folder, 'frames.txt')];
  execFileSync('ffmpeg', [...input, '-vf', palette, '-fps_mode', 'vfr', join(root, 'docs/learn/playground.gif')]);
}

/** The study's page, down to the end of its first row of plots. */
async function pictureStudy(page: Page, folder: string): Promise<void> {
  const env = { ...process.env, WHERRY_HOME: join(folder, 'home') };
  const run = (line: string) => execFileSync('sh', [wherry, ...line.split(' ')], { env, encoding: 'utf8' });
  run(STUDY);
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.goto(pathToFileURL(run('lab report').trim()).href);
  const plot = await page.locator('.figures figure').first().boundingBox();
  if (plot === null) {
    throw new Error("The study's page has no plot");
  }
  const clip = { x: 0, y: 0, width: 1280, height: Math.ceil(plot.y + plot.height) + 10 };
  await page.screenshot({ path: join(root, 'docs/learn/lab/study.png'), clip, fullPage: true });
}

const pictures = new Map([
  ['playground', recordPlayground],
  ['study', pictureStudy],
]);
const names = process.argv.length > 2 ? process.argv.slice(2) : [...pictures.keys()];
const folder = await mkdtemp(join(tmpdir(), 'wherry-picture-'));
const browser = await launchChromium();
try {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  page.setDefaultTimeout(180_000);
  for (const name of names) {
    const make = pictures.get(name);
    if (make === undefined) {
      throw new Error(`There is no picture "${name}": use playground or study`);
    }
    await make(page, folder);
  }
} finally {
  await browser.close();
  await rm(folder, { recursive: true });
}
