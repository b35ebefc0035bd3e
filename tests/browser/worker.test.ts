import { chromium } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { browserBundle } from '../harness/browser-bundle.ts';
import { play } from './failover-scenario.ts';

const SEED = 7;

test('a seed has the same trace in a Worker of Chromium as in Node.js', async () => {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--disable-gpu'] });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const { code } = await browserBundle('tests/browser/worker.ts');
  const inWorker = page.evaluate(
    ([code, seed]) =>
      new Promise((resolve, reject) => {
        const worker = new Worker(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })));
        worker.onmessage = ({ data }) => resolve(data);
        worker.onerror = ({ message }) => reject(new Error(message));
        worker.postMessage(seed);
      }),
    [code, SEED],
  );
  const [actual, expected] = await Promise.all([inWorker, play(SEED, setImmediate)]);
  expect(expected.ready).toBe(3);
  expect(expected.answers.map(([status]) => status)).toEqual([200, 200, 201]);
  expect(actual).toEqual(expected);
});
