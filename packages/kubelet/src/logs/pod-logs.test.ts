import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { linkName, realLogPath } from './plan/log-layout.ts';
import { PodLogs } from './pod-logs.ts';

const varint = (value: bigint) =>
  value < 0x80n ? [Number(value)] : [Number(value & 0x7fn) | 0x80, ...varint(value >> 7n)];
const sized = (tag: number, bytes) => [tag, ...varint(BigInt(bytes.length)), ...bytes];

/** An entry of Docker's driver `local`, written `nanos` after the start of 2026. */
function entry(nanos: number, line: string, stream = 'stdout', part?: 'more' | 'last'): Buffer {
  const time = varint(BigInt(Date.UTC(2026, 0)) * 1_000_000n + BigInt(nanos));
  const partial = part === undefined ? [] : [0x20, 1, ...sized(0x2a, part === 'last' ? [0x08, 1, 0x18, 2] : [0x18, 1])];
  const message = [
    ...sized(0x0a, Buffer.from(stream)),
    0x10,
    ...time,
    ...sized(0x1a, Buffer.from(line, 'latin1')),
    ...partial,
  ];
  const length = Buffer.alloc(4);
  length.writeUInt32BE(message.length);
  return Buffer.concat([length, Buffer.from(message), length]);
}

const container = { id: 'f00', name: 'main', attempt: 2, phase: 'running' };
const pod = { uid: 'u', name: 'web', namespace: 'shop', sandboxes: [], containers: [container] };

function node(bytesMax = 1 << 20) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-logs-'));
  const source = join(folder, 'container.log');
  const directories = { node: join(folder, 'log'), pods: join(folder, 'log/pods') };
  const started = [];
  onTestFinished(async () => {
    for (const logs of started) await logs.sync([]);
    rmSync(folder, { recursive: true });
  });
  const copy = join(directories.pods, 'shop_web_u/main/2.log');
  return {
    source,
    copy,
    at: (path) => join(directories.node, path),
    write: (...entries) => appendFileSync(source, Buffer.concat(entries)),
    contents: () => readFileSync(copy, 'latin1').match(/\S+$/gm),
    async start(disk = { log: source, logFormat: 'local' }) {
      const options = { directories, limits: { bytesMax, filesMax: 2 }, runtime: { disk: () => disk } };
      const logs = new PodLogs({ ...options, clock: new VirtualClock(), logger: silentLogger });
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

it('rotates a full copy', async () => {
  const { start, write, contents, at } = node(10);
  const logs = await start();
  for (const nanos of [1, 2, 3]) {
    write(entry(nanos, `line-${nanos}`));
    await logs.sync([pod]);
  }
  expect(contents()).toEqual(['line-3']);
  expect(readdirSync(at('pods/shop_web_u/main'))).toHaveLength(2);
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
