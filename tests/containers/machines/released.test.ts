// A machine's volumes are too large for a fixture, so the latest release makes them for each run.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LATEST_RELEASE } from '../../../scripts/release/latest.ts';
import { eventually } from '../../harness/eventually.ts';
import { run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { tarballOf } from '../hosts/releases.ts';
import { FIRST, SLOW, TestMachines } from './test-machines.ts';

test("the latest release's machine is resumed with its objects and files, and can be removed", async () => {
  const cluster = new TestMachines('machines-released');
  const prefix = testFolder('released-package');
  const current = cluster.launch;
  onTestFinished(async () => {
    cluster.launch = current;
    await cluster.remove();
    rmSync(prefix, { recursive: true, force: true });
  });
  mkdirSync(prefix, { recursive: true });
  await succeed('npm', ['install', '--prefix', prefix, await tarballOf(LATEST_RELEASE)], SLOW);

  cluster.launch = (words, options) => run(join(prefix, 'node_modules/.bin/wherry'), words, options);
  expect(await cluster.wherry('--version')).toContain(LATEST_RELEASE);
  await cluster.create('--nodes 0');
  await cluster.wherry('create secret generic kept --from-literal a=b');
  const secret = await cluster.wherry('get secret kept -o json');
  await cluster.on(FIRST, 'echo kept >/etc/note');
  await cluster.wherry('down');

  cluster.launch = current;
  await cluster.wherry('up');
  await cluster.healthy();
  expect(JSON.parse(await cluster.wherry('get secret kept -o json'))).toEqual(JSON.parse(secret));
  expect(await cluster.on(FIRST, 'cat /etc/note')).toBe('kept\n');
  await eventually('pods can be created', () => cluster.wherry('run later --image wherry/echo:1'), SLOW);
  await cluster.wherry('wait pod/later --for condition=Ready --timeout 5m');

  await cluster.wherry('down --delete');
  expect(await cluster.onEngine()).toBe('');
});
