// The kubelet's tests, pulling, loading and a whole cluster on the Docker and containerd of Debian testing.
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

const timeoutMs = 1_800_000;

it.runIf(process.getuid?.() === 0).each([
  ['containerd', '--feature=containerd-snapshotter=true'],
  ['overlay2', '--feature=containerd-snapshotter=false --storage-driver=overlay2'],
])(
  'image store %s',
  async (store, storeFlags) => {
    const docker = await unpackedPackage('docker.io', 'testing');
    const containerd = await unpackedPackage('containerd', 'testing');
    // The namespace reaches no mirror.
    await unpackedPackage('docker-registry', 'bookworm');
    const folder = testFolder(`engine-${store}`);
    const group = `wherry-engine-${store}`;
    const cleanUp = async () => {
      rmSync(folder, { recursive: true, force: true });
      // Other tests' cgroups come and go meanwhile, so find does not walk through them.
      const remove =
        'for top in /sys/fs/cgroup/$1 /sys/fs/cgroup/*/$1; do [ ! -d "$top" ] || find "$top" -depth -type d -delete; done';
      await succeed('sh', ['-ec', remove, 'sh', group]);
    };
    await cleanUp();
    onTestFinished(cleanUp);
    mkdirSync(folder);
    const runtimeFlags = await succeed('sh', [join(repository, 'wherry'), 'engine', 'runtime']);
    const flags = `${storeFlags} --exec-opt=native.cgroupdriver=cgroupfs --cgroup-parent=/${group} ${runtimeFlags}`;
    const namespaces = ['--pdeathsig=KILL', 'unshare', '--pid', '--fork', '--kill-child', '--mount-proc', '--net'];
    const tests = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'tests/containers/engines/on-engine.config.ts'];
    const { code, stdout, stderr } = await run(
      'setpriv',
      [...namespaces, 'sh', 'tests/containers/engines/with-engine.sh', folder, flags, process.execPath, ...tests],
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
