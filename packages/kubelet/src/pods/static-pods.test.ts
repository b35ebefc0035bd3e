import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { closerOf, listenOn, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { clockWithoutPeriod } from '@wherry/daemon/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { StaticPods } from './static-pods.ts';

it('StaticPods reports every change, and skips an invalid manifest', async () => {
  const path = await mkdtemp(join(tmpdir(), 'wherry-static-'));
  const write = (name: string, text: string) => writeFile(join(path, name), text);
  const pod = (name: string, image = 'x') =>
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, uid: name },
      spec: { containers: [{ name: 'c', image }] },
    });
  const pods = new StaticPods({ path, nodeName: 'n', clock: systemClock, logger: silentLogger });
  const seen: string[] = [];
  pods.onChange(({ kind, object }) => seen.push(`${kind} ${object.metadata?.name}`));
  await write('a.yaml', pod('a'));
  await write('b.json', pod('b'));
  await write('broken.yaml', '{');
  await write('b.old', pod('c'));
  await write('.hidden.yaml', pod('e'));
  await mkdir(join(path, 'folder.yaml'));
  await pods.read();
  await pods.read();
  expect(seen.splice(0)).toEqual(['updated a-n', 'updated b-n', 'updated c-n']);
  await write('a.yaml', pod('d'));
  await rm(join(path, 'b.json'));
  await pods.read();
  expect(seen).toEqual(['deleted a-n', 'deleted b-n', 'updated d-n']);
  // A backup copy hides the manifest, also where both state one UID.
  await write('a.yaml.bak', pod('d', 'old'));
  await pods.read();
  expect(pods.get('default/d-n')?.spec?.containers[0]?.image).toBe('old');
  await rm(path, { recursive: true });
  await pods.read();
  expect(pods.list()).toEqual([]);
});

async function folderWithPod() {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-static-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const spec = { containers: [{ name: 'c', image: 'x' }] };
  await writeFile(
    join(folder, 'z.yaml'),
    JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'z' }, spec }),
  );
  return folder;
}

// Upstream: extractFromDir in pkg/kubelet/config/file.go, and ToJSON, which takes all that begins with "{" for JSON.
it('StaticPods logs a folder, and a manifest in flow YAML, as upstream', async () => {
  const path = await folderWithPod();
  await mkdir(join(path, 'a'));
  await writeFile(
    join(path, 'b'),
    '{ apiVersion: v1, kind: Pod, metadata: { name: b }, spec: { containers: [{ name: c, image: x }] } }',
  );
  const errors: string[] = [];
  const logger = { ...silentLogger, error: (_, message) => errors.push(message) };
  const pods = new StaticPods({ path, nodeName: 'n', clock: systemClock, logger });
  await pods.read();
  expect(pods.list().map(({ metadata }) => metadata.name)).toEqual(['z-n']);
  expect(errors).toEqual([
    'Provided manifest path is a directory, not recursing into manifest path',
    'Could not process manifest file',
  ]);
});

it.runIf(process.platform === 'linux')('StaticPods notices a change before its periodic check', async () => {
  const path = await folderWithPod();
  const pods = new StaticPods({ path, nodeName: 'n', clock: clockWithoutPeriod(20_000), logger: silentLogger });
  const ending = new AbortController();
  const running = pods.run(ending.signal);
  onTestFinished(() => {
    ending.abort();
    return running;
  });
  await pods.synced;
  await rm(join(path, 'z.yaml'));
  await expect.poll(() => pods.list()).toEqual([]);
});

it('StaticPods keeps a pod however many other files its folder has', async () => {
  const path = await folderWithPod();
  const pods = new StaticPods({ path, nodeName: 'n', clock: systemClock, logger: silentLogger });
  await pods.read();
  const before = pods.get('default/z-n');
  await Promise.all(Array.from({ length: 250 }, (_, index) => writeFile(join(path, `a${index}.txt`), 'note')));
  await pods.read();
  expect(pods.list()).toEqual([before]);
});

it('StaticPods ends its first attempt, but is not synced, while its path cannot be read', async () => {
  const path = join(await folderWithPod(), 'loop');
  await symlink(path, path);
  const pods = new StaticPods({ path, nodeName: 'n', clock: systemClock, logger: silentLogger });
  const end = new AbortController();
  const running = pods.run(end.signal);
  const first = await Promise.race([pods.synced.then(() => 'synced'), pods.attempted.then(() => 'attempted')]);
  end.abort();
  await running;
  expect(first).toBe('attempted');
});

it('runs the pods of a URL beside those of files, and keeps them while it fails', async () => {
  const items = [{ metadata: { name: 'web' }, spec: { containers: [{ name: 'c', image: 'x' }] } }];
  let served = { status: 200, body: JSON.stringify({ apiVersion: 'v1', kind: 'PodList', items }) };
  const server = createServer((_, response) => response.writeHead(served.status).end(served.body));
  onTestFinished(closerOf(server));
  const { port } = await listenOn(server, { host: '127.0.0.1', port: 0 });
  const clock = new VirtualClock();
  const logger = { ...silentLogger, warn: vi.fn() };
  const url = `http://127.0.0.1:${port}/`;
  const pods = new StaticPods({ path: await folderWithPod(), url, nodeName: 'n', clock, logger });
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  void pods.run(stop.signal);
  const sources = () => pods.list().map(({ metadata }) => metadata.annotations['kubernetes.io/config.source']);
  await pods.synced;
  expect(sources().sort()).toEqual(['file', 'http']);
  served = { status: 500, body: '' };
  await clock.advance(20_000);
  await expect.poll(() => logger.warn).toHaveBeenCalled();
  expect(sources()).toHaveLength(2);
  served = { status: 200, body: '' };
  await clock.advance(20_000);
  await expect.poll(sources).toEqual(['file']);
});
