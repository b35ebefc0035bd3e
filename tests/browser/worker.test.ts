import { chromium } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { commandNames } from '../../packages/simulation/src/commands/names.ts';
import { builtins } from '../../packages/simulation/src/shell/builtins.ts';
import { filterNames } from '../../packages/simulation/src/shell/filters.ts';
import { argumentsOf, parseLine } from '../../packages/simulation/src/shell/parse-line.ts';
import { browserBundle } from '../harness/browser-bundle.ts';
import { play } from './failover-scenario.ts';
import { playSession, session } from './session-scenario.ts';

const SEED = 7;

/** The time zone and the locale are not those of Node.js, and no run may depend on them. */
async function inWorker(scenario: string) {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--disable-gpu'] });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ timezoneId: 'Asia/Kathmandu', locale: 'tr-TR' });
  const { code } = await browserBundle('tests/browser/worker.ts');
  return page.evaluate(
    ([code, message]) =>
      new Promise((resolve, reject) => {
        const worker = new Worker(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })));
        worker.onmessage = ({ data }) => resolve(data);
        worker.onerror = ({ message }) => reject(new Error(message));
        worker.postMessage(message);
      }),
    [code, [scenario, SEED]],
  );
}

test('a seed has the same trace in a Worker of Chromium as in Node.js', async () => {
  const [actual, expected] = await Promise.all([inWorker('play'), play(SEED, setImmediate)]);
  expect(expected.ready).toBe(3);
  expect(expected.answers.map(([status]) => status)).toEqual([200, 200, 201]);
  expect(actual).toEqual(expected);
});

test('a session with every command has the same output and trace there', async () => {
  const typed = session.flatMap(([line]) => parseLine(line).flat(2)).map((words) => argumentsOf(words)[0]);
  expect([...commandNames, ...Object.keys(builtins), ...filterNames].filter((name) => !typed.includes(name))).toEqual(
    [],
  );
  const [actual, expected] = await Promise.all([inWorker('playSession'), playSession(SEED, setImmediate)]);
  expect(expected.results.filter(({ code }, index) => code !== (session[index][1] ?? 0))).toEqual([]);
  expect(actual).toEqual(expected);
});
