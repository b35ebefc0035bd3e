import {
  appendFileSync,
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
} from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { entry } from '../testing/engine-entry.ts';
import { linkName, realLogPath } from './plan/log-layout.ts';
import { PodLogs } from './pod-logs.ts';

const container = { id: 'f00', name: 'main', attempt: 2, phase: 'running' };
const pod = { uid: 'u', name: 'web', namespace: 'shop', sandboxes: [], containers: [container] };

function node(bytesMax = 1 << 20) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-logs-'));
  const source = join(folder, 'container.log');
  const directories = { node: join(folder, 'log'), pods: join(folder, 'log/pods') };
  const started = [];
  const clock = new VirtualClock();
  onTestFinished(async () => {
    for (const logs of started) {
      await logs.sync([]);
    }
    rmSync(folder, { recursive: true });
  });
  const copy = join(directories.pods, 'shop_web_u/main/2.log');
  return {
    source,
    copy,
    clock,
    at: (path) => join(directories.node, path),
    write: (...entries) => appendFileSync(source, Buffer.concat(entries)),
    contents: () => readFileSync(copy, 'latin1').match(/\S+$/gm),
    async start(disk = { log: source, logFormat: 'local' }) {
      const options = { directories, limits: { bytesMax, filesMax: 2 }, runtime: { disk: () => disk } };
      const logs = new PodLogs({ ...options, checkMs: 10_000, clock, logger: silentLogger });
      started.push(logs);
      await logs.prepare();
      return logs;
    },
  };
}

it('copies Docker’s log in CRI’s format, and links it by the path that pods see', async () => {
  const { start, write, copy, at } = node();
  const logs = await start();
  const late = entry(4, 'late');
  write(
    entry(1, 'a \xff\r'),
    entry(2, 'lo', 'stderr', 'more'),
    entry(2, 'ng', 'stderr', 'last'),
    entry(3, ''),
    late.subarray(0, 9),
  );
  await logs.sync([pod]);
  write(late.subarray(9));
  await logs.sync([pod]);
  expect(readFileSync(copy, 'latin1').split('\n')).toEqual([
    '2026-01-01T00:00:00.000000001Z stdout F a \xff',
    '2026-01-01T00:00:00.000000002Z stderr P lo',
    '2026-01-01T00:00:00.000000002Z stderr F ng',
    '2026-01-01T00:00:00.000000003Z stdout F ',
    '2026-01-01T00:00:00.000000004Z stdout F late',
    '',
  ]);
  expect(readlinkSync(at('containers/web_shop_main-f00.log'))).toBe('/var/log/pods/shop_web_u/main/2.log');
});

it('copies each line once, across the engine’s rotations and a restart of the kubelet', async () => {
  const { start, write, source, contents } = node();
  const logs = await start();
  write(entry(1, 'a'));
  await logs.sync([pod]);
  write(entry(2, 'b'));
  renameSync(source, `${source}.2`);
  write(entry(3, 'c'));
  renameSync(source, `${source}.1`);
  write(entry(4, 'd'));
  await logs.sync([pod]);
  write(entry(5, 'e'));
  await (await start()).sync([pod]);
  expect(contents()).toEqual(['a', 'b', 'c', 'd', 'e']);
});

it('goes on in a new file after the folder of a pod’s logs was removed', async () => {
  const { start, write, at, contents } = node();
  const logs = await start();
  write(entry(1, 'a'));
  await logs.sync([pod]);
  rmSync(at('pods'), { recursive: true });
  write(entry(2, 'b'));
  await logs.sync([pod]);
  expect(contents()).toEqual(['b']);
});

it('copies all files of an engine that keeps many, also while it renames them', async () => {
  const { start, write, source, contents } = node();
  const ages = [8, 7, 6, 4, 3, 2, 1];
  for (const age of ages) {
    write(entry(10 - age, `${age}`));
    renameSync(source, `${source}.${age}`);
  }
  write(entry(10, '0'));
  await (await start()).sync([pod]);
  expect(contents().map(Number)).toEqual([...ages, 0]);
});

it('resumes after a kill within or after any line, though times repeat and go back', async () => {
  const { start, write, copy } = node();
  const part = entry(5, 'xx', 'stdout', 'more');
  write(entry(4, 'a'), part, part, entry(7, 'b', 'stderr'), part, entry(5, 'y', 'stdout', 'last'), entry(1, 'c'));
  await (await start()).sync([pod]);
  const whole = readFileSync(copy, 'latin1');
  const ends = [...whole.matchAll(/\n/g)].map(({ index }) => index + 1);
  expect(ends).toHaveLength(7);
  for (const size of [...ends, ...ends.map((end) => end - 5), whole.length + 100_000]) {
    truncateSync(copy, size);
    await (await start()).sync([pod]);
    expect(readFileSync(copy, 'latin1'), `${size} bytes`).toBe(whole);
  }
});

it('resumes after a kill in a rotation', async () => {
  const { start, write, copy, contents } = node();
  write(entry(1, 'a'));
  await (await start()).sync([pod]);
  renameSync(copy, `${copy}.20260101-000000`);
  write(entry(2, 'b'));
  await (await start()).sync([pod]);
  expect(contents()).toEqual(['b']);
});

it('resumes by time if the engine no longer has the last line that was copied', async () => {
  const { start, write, source, contents } = node();
  write(entry(1, 'a'), entry(2, 'b'));
  await (await start()).sync([pod]);
  rmSync(source);
  write(entry(1, 'a'), entry(3, 'c'));
  await (await start()).sync([pod]);
  expect(contents()).toEqual(['a', 'b', 'c']);
});

it('writes each line once after the disk was full', async () => {
  const { start, write, copy, contents } = node();
  const logs = await start();
  write(entry(1, 'a'));
  await logs.sync([pod]);
  await using file = await open(copy);
  using append = vi.spyOn(Object.getPrototypeOf(file), 'appendFile').mockImplementationOnce(async (text) => {
    appendFileSync(copy, text.slice(0, -5));
    throw new Error('ENOSPC');
  });
  write(entry(2, 'b'), entry(3, 'c'));
  await logs.sync([pod]);
  await logs.sync([pod]);
  expect(append).toHaveBeenCalledTimes(2);
  expect(contents()).toEqual(['a', 'b', 'c']);
});

it.each([0, 0xff])('copies the lines before damage of the byte %i', async (byte) => {
  const { start, write, copy } = node();
  write(entry(1, 'a'), Buffer.alloc(16, byte));
  await (await start()).sync([pod]);
  expect(readFileSync(copy, 'latin1')).toBe('2026-01-01T00:00:00.000000001Z stdout F a\n');
});

const burst = Array(600).fill(entry(1, 'x'.repeat(10_000)));

it('keeps a burst in one file, and rotates that at the next check while the container runs', async () => {
  const { start, write, clock, copy, contents, at } = node(10);
  const logs = await start();
  write(...burst.slice(0, 50));
  await logs.sync([pod]);
  await clock.advance(9_999);
  await logs.sync([pod]);
  expect(contents()).toHaveLength(50);
  await clock.advance(1);
  await logs.sync([pod]);
  expect(statSync(copy).size).toBe(0);
  expect(readdirSync(at('pods/shop_web_u/main'))).toHaveLength(2);
  write(entry(2, 'last'));
  await logs.sync([pod]);
  await clock.advance(10_000);
  await logs.sync([{ ...pod, containers: [{ ...container, phase: 'exited' }] }]);
  expect(contents()).toEqual(['last']);
});

it('does not wait for the next second while it is behind', async () => {
  const { start, write, clock, contents } = node();
  const stop = new AbortController();
  write(...burst);
  const running = (await start()).run(() => [pod], stop.signal);
  onTestFinished(() => {
    stop.abort();
    return running;
  });
  await clock.advance(1_000);
  await expect.poll(() => clock.advance(0).then(() => contents().length), { timeout: 20_000 }).toBe(burst.length);
});

it('gives a collector the end of a burst before it removes the file', async () => {
  const { start, write, source, copy } = node();
  const logs = await start();
  write(...burst);
  await logs.sync([pod]);
  const collector = openSync(copy);
  onTestFinished(() => closeSync(collector));
  rmSync(source);
  await logs.removeContainer(pod, container);
  expect(readFileSync(collector, 'latin1').match(/\n/g).length).toBe(burst.length);
});

it('only links the log of a CRI runtime', async () => {
  const { start, copy, at } = node();
  await (await start({ log: copy, logFormat: 'cri' })).sync([pod]);
  expect(readdirSync(at('pods'))).toEqual([]);
  expect(readlinkSync(at('containers/web_shop_main-f00.log'))).toBe('/var/log/pods/shop_web_u/main/2.log');
});

it.each([
  ['container', (logs) => logs.removeContainer(pod, container), ['shop_web_other', 'shop_web_u', 'shop_web_u/main']],
  ['pod', (logs) => logs.removePod('u'), ['shop_web_other']],
])('removes the files of a %s, and not those of another program’s pod of the same name', async (_, remove, left) => {
  const { start, write, at } = node();
  const logs = await start();
  mkdirSync(at('pods/shop_web_other'));
  symlinkSync('/var/log/pods/shop_web_other/main/0.log', at('containers/web_shop_main-ba2.log'));
  write(entry(1, 'a'));
  await logs.sync([pod]);
  await remove(logs);
  expect(readdirSync(at('pods'), { recursive: true }).sort()).toEqual(left);
  expect(readdirSync(at('containers'))).toEqual(['web_shop_main-ba2.log']);
});

it.each([
  ['/var/log', '/n1'],
  ['/var/log/', '/n1/'],
  ['/var/log/pods', '/n1/pods'],
  ['/var/log/containers/a.log', '/n1/containers/a.log'],
  ['/var/log/journal', '/var/log/journal'],
  ['/var/log/podsx', '/var/log/podsx'],
])('the hostPath %s is %s on the machine', (path, real) => {
  expect(realLogPath(path, { node: '/n1', pods: '/n1/pods' })).toBe(real);
});

it('cuts the name of a link to the longest that a file may have', () => {
  expect(linkName({ ...pod, name: 'a'.repeat(253) }, container)).toBe(`${'a'.repeat(251)}.log`);
});
