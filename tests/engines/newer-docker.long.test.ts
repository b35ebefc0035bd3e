// The kubelet's tests, pulling, loading and a whole cluster on the Docker and containerd of Debian testing.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repository } from '../harness/repository.ts';
import { run, succeed } from '../harness/run.ts';
import { unpackedPackage } from '../harness/unpacked-package.ts';

const timeoutMs = 1_800_000;

it.runIf(process.getuid?.() === 0).each([
  ['containerd', '--feature=containerd-snapshotter=true'],
  ['overlay2', '--feature=containerd-snapshotter=false --storage-driver=overlay2'],
])(
  'image store %s',
  async (store, storeFlags) => {
    const [docker, containerd] = [
      await unpackedPackage('docker.io', 'testing'),
      await unpackedPackage('containerd', 'testing'),
    ];
    // The namespace reaches no mirror.
    await unpackedPackage('docker-registry', 'bookworm');
    const folder = mkdtempSync(join(tmpdir(), 'wherry-engine-'));
    const group = `wherry-engine-${store}`;
    onTestFinished(async () => {
      rmSync(folder, { recursive: true });
      await succeed('find', ['/sys/fs/cgroup', '-depth', '-type', 'd', '-path', `*/${group}*`, '-delete']);
    });
    const runtimeFlags = await succeed('sh', [join(repository, 'wherry'), 'engine', 'runtime']);
    const flags = `${storeFlags} --exec-opt=native.cgroupdriver=cgroupfs --cgroup-parent=/${group} ${runtimeFlags}`;
    const namespaces = ['--pdeathsig=KILL', 'unshare', '--pid', '--fork', '--kill-child', '--mount-proc', '--net'];
    const tests = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'tests/engines/on-engine.config.ts'];
    const { code, stdout, stderr } = await run(
      'setpriv',
      [...namespaces, 'sh', 'tests/engines/with-engine.sh', folder, flags, process.execPath, ...tests],
      {
        cwd: repository,
        timeoutMs,
        environment: { PATH: `${docker}/usr/sbin:${containerd}/usr/bin:${process.env['PATH']}:/usr/sbin:/sbin` },
      },
    );
    expect(code, stdout + stderr).toBe(0);
    expect(readFileSync(join(folder, 'dockerd.log'), 'utf8')).toContain(
      `containerd-snapshotter=${store === 'containerd'}`,
    );
  },
  timeoutMs + 600_000,
);
