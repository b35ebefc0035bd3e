import { on } from 'node:events';
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { startSite } from '../lab/playground/site.ts';
import { printRows, type Row } from './figures.ts';
import { cpuSeconds, memoryOf } from './processes.ts';

const REPEATS = 5;
const FLUID_MS = 30_000;
const HOURS = Number(process.env.WHERRY_BENCH_HOURS ?? 8);

const parts = { start, fluid, memory };

/** The playground's first scene in Chromium: `npm run bench -- playground [start] [fluid] [memory]`. */
export async function run(wanted: readonly string[]): Promise<void> {
  const unknown = wanted.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) {
    throw new Error(`Unknown part "${unknown}": there are ${Object.keys(parts).join(', ')}`);
  }
  const site = await startSite();
  const rows: Row[] = [];
  try {
    for (const [name, measure] of Object.entries(parts)) {
      if (wanted.length === 0 || wanted.includes(name)) {
        rows.push(...(await measure(site)));
      }
    }
  } finally {
    await site.close();
  }
  printRows(rows);
  process.stdout.write(`Load average of five minutes: ${loadavg()[1].toFixed(1)}\n`);
}

/** Opens the page with an empty cache, and waits until it shows a Ready pod. */
async function open({ browser, url, files }) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 880 } });
  const requested = new Set<string>();
  page.on('request', (request) => requested.add(request.url().replace(url, '') || 'index.html'));
  await page.goto(url, { waitUntil: 'commit' });
  const shown = () => document.querySelector('.pods .good') !== null && performance.now();
  const ms = await (await page.waitForFunction(shown, undefined, { polling: 20, timeout: 120_000 })).jsonValue();
  const loaded = [...requested].filter((name) => files.has(name));
  const bytes = loaded.reduce((sum, name) => sum + gzipSync(files.get(name)).length, 0);
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  // The page and its Worker share a process. The other renderers are idle.
  const [{ id: pid }] = processInfo.filter(({ type }) => type === 'renderer').sort((a, b) => b.cpuTime - a.cpuTime);
  return { page, session, pid, ms, bytes, cpuMs: 1000 * cpuSeconds([pid]) };
}

async function start(site): Promise<readonly Row[]> {
  const runs = [];
  while (runs.length < REPEATS) {
    runs.push(await open(site));
    await runs.at(-1).page.close();
  }
  return [
    { what: 'until the page shows a Ready pod', unit: 'ms', ours: runs.map(({ ms }) => ms), goal: '≤ 3,000' },
    { what: 'loaded until then, gzipped', unit: 'kB', ours: runs.map(({ bytes }) => bytes / 1000), goal: '≤ 1,500' },
    { what: "CPU of the tab's process until then", unit: 'ms', ours: runs.map(({ cpuMs }) => cpuMs), goal: '' },
  ];
}

async function virtualSeconds(page): Promise<number> {
  const [hours, minutes, seconds] = (await page.locator('.elapsed').textContent()).match(/\d+/g).map(Number);
  return 3600 * hours + 60 * minutes + seconds;
}

async function fluid(site): Promise<readonly Row[]> {
  const { page, pid } = await open(site);
  await page.getByLabel('Speed').selectOption('60');
  const before = await virtualSeconds(page);
  const cpuBefore = cpuSeconds([pid]);
  const gaps = await page.evaluate(async (durationMs) => {
    const frames = [await new Promise(requestAnimationFrame)];
    while (frames.at(-1) - frames[0] < durationMs) {
      frames.push(await new Promise(requestAnimationFrame));
    }
    return frames.slice(1).map((atMs, index) => atMs - frames[index]);
  }, FLUID_MS);
  const seconds = (await virtualSeconds(page)) - before;
  const cpu = cpuSeconds([pid]) - cpuBefore;
  await page.close();
  return [
    { what: 'at 60 times real time: speed reached', unit: '×', ours: [(1000 * seconds) / FLUID_MS], goal: '≥ 57' },
    { what: 'frames', unit: '/s', ours: [(1000 * gaps.length) / FLUID_MS], goal: '' },
    { what: 'the longest gap between two', unit: 'ms', ours: [Math.max(...gaps)], goal: '≤ 100' },
    { what: 'CPU for a virtual minute', unit: 'ms', ours: [(60_000 * cpu) / seconds], goal: '' },
  ];
}

async function memory(site): Promise<readonly Row[]> {
  const { page, session, pid } = await open(site);
  await page.getByLabel('Speed').selectOption('Infinity');
  const rows: Row[] = [];
  const peak = { rssMb: 0, ownMb: 0 };
  for (let hours = 1; hours <= HOURS; hours *= 2) {
    for (; (await virtualSeconds(page)) < 3600 * hours; await sleep(1000)) {
      const ownKb = /^Anonymous:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))[1];
      peak.ownMb = Math.max(peak.ownMb, ownKb / 1024);
      peak.rssMb = Math.max(peak.rssMb, memoryOf([pid]).rssMb);
    }
    const row = (what: string, mb: number, goal = ''): void => {
      rows.push({ what: `${hours} virtual hours: ${what}`, unit: 'MiB', ours: [mb], goal });
      process.stderr.write(`${rows.at(-1).what}: ${mb.toFixed(0)} MiB\n`);
    };
    row("the greatest RSS of the tab's process", peak.rssMb);
    row("the same without what it shares, such as Chromium's code", peak.ownMb, '≤ 476');
    for (const type of ['worker', 'page']) {
      row(`live in the ${type}`, await liveMb(session, type));
    }
  }
  await page.close();
  return rows;
}

/** The JavaScript heap, the DOM and the buffers after a garbage collection. Playwright has no session for a Worker. */
async function liveMb(session, type: string): Promise<number> {
  const { targetId } = (await session.send('Target.getTargets')).targetInfos.find((each) => each.type === type);
  const { sessionId } = await session.send('Target.attachToTarget', { targetId });
  const call = async (method: string) => {
    const messages = on(session, 'Target.receivedMessageFromTarget');
    await session.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) });
    for await (const [{ message }] of messages) {
      if (JSON.parse(message).id === 1) {
        return JSON.parse(message).result;
      }
    }
  };
  await call('HeapProfiler.collectGarbage');
  const { usedSize, embedderHeapUsedSize, backingStorageSize } = await call('Runtime.getHeapUsage');
  await session.send('Target.detachFromTarget', { sessionId });
  return (usedSize + embedderHeapUsedSize + backingStorageSize) / 2 ** 20;
}
