// The pods of the latest release keep running when its kubelet is replaced.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { LATEST_RELEASE } from '../../../../scripts/release/latest.ts';
import { tarballOf } from '../../../containers/hosts/releases.ts';
import { eventually } from '../../../harness/eventually.ts';
import { succeed } from '../../../harness/run.ts';
import { testFolder } from '../../../harness/test-folder.ts';
import { canRun } from '../nodes.ts';
import type { Life } from './life.ts';
import { SLOW } from './node.ts';
import { Observer } from './observe.ts';
import { kubeletOf, officialKubelet, Stage, wherry } from './stage.ts';

const prefix = testFolder('takeover-release');
const stage = new Stage(1);
let life: Life;
let resolver: string;

/** Kubelets write its lines in different orders. */
const resolverOf = async (pod: string) => (await life.run(pod, 'sort /etc/resolv.conf')).trim();

describe.skipIf(!(await canRun()))('after the kubelet of the latest release (cgroup v1 only)', () => {
  beforeAll(async () => {
    mkdirSync(prefix, { recursive: true });
    await succeed('npm', ['install', '--prefix', prefix, await tarballOf(LATEST_RELEASE)], SLOW);
    [life] = await stage.open();
    await life.begin(await officialKubelet());
    await life.arrive('official', ['files']);
    resolver = await resolverOf('official-files');
    expect(resolver).toContain('nameserver 10.96.0.10');

    await life.changeKubelet(kubeletOf(join(prefix, 'node_modules/.bin/wherry')));
    await life.arrive('made', ['files', 'storage', 'devices', 'done']);
    await life.changeKubelet(wherry);
  });

  afterAll(async () => {
    await stage.close();
    rmSync(prefix, { recursive: true, force: true });
  });

  test('its pod shows its termination message', () =>
    life.until('made-done', {
      containerStatuses: [{ name: 'logs' }, { state: { terminated: { message: 'result' } } }],
    }));

  test('its own pods have run on, and keep their resolver, volumes and device when they restart', async () => {
    const look = 'cat /etc/resolv.conf /v/*/own /dev/*-block 2>&1 | tr -d "\\0"; echo $GPUS';
    for (const pod of ['made-files', 'made-storage', 'made-devices']) {
      await life.until(pod, { containerStatuses: [{ restartCount: 0, ready: true }] });
      const before = await life.run(pod, look);
      await life.restartContainer(pod);
      expect(await life.run(pod, look)).toBe(before);
    }
    await life.replaceSandbox('made-files');
    expect(await resolverOf('made-files')).toBe(resolver);
  });

  test('its device is not given to another pod', async () => {
    await life.arrive('new', ['devices']);
    const devices = await Promise.all(['made-devices', 'new-devices'].map((pod) => life.run(pod, 'echo $GPUS')));
    expect(devices.sort()).toEqual(['gpu0\n', 'gpu1\n']);
  });

  test('deleted pods leave nothing', async () => {
    await life.delete((await life.pods()).map(({ metadata }) => metadata.name));
    const observer = new Observer(life);
    const left = async () => (await observer.observe()).filter((line) => line !== '');
    await eventually('nothing is left', async () => expect(await left()).toEqual(['volumes in use: ']), SLOW);
  });
});
