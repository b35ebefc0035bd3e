import { expect, onTestFinished, test } from 'vitest';
import { commandNames } from '../../../packages/simulation/src/commands/names.ts';
import { parse } from '../../../packages/simulation/src/sh/parse.ts';
import { commandsOf, textOf } from '../../../packages/simulation/src/sh/syntax.ts';
import { argumentsOf } from '../../../packages/simulation/src/shell/command-tree.ts';
import { browserBundle } from '../../harness/browser-bundle.ts';
import { launchChromium } from '../../harness/chromium.ts';
import { play } from './failover-scenario.ts';
import { playSession, session } from './session-scenario.ts';

const SEED = 7;

/** The time zone and the locale are not those of Node.js, and no run may depend on them. */
async function inWorker(scenario: string) {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ timezoneId: 'Asia/Kathmandu', locale: 'tr-TR' });
  const { code } = await browserBundle('tests/lab/browser/worker.ts');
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
  const commands = session.flatMap(([line]) => [...commandsOf(parse(line))]).filter(({ kind }) => kind === 'simple');
  const typed = commands.map(({ words }) => argumentsOf(words.map(textOf))[0]);
  const wanted = [...commandNames, 'curl', 'sleep', 'echo', 'cat', 'grep', 'head', 'tail', 'wc'];
  expect(wanted.filter((name) => !typed.includes(name))).toEqual([]);
  const [actual, expected] = await Promise.all([inWorker('playSession'), playSession(SEED, setImmediate)]);
  expect(expected.results.filter(({ code }, index) => code !== (session[index][1] ?? 0))).toEqual([]);
  expect(actual).toEqual(expected);
});
