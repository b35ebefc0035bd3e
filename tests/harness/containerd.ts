import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { missingCapabilities } from '../../packages/cli/src/engine/capabilities.ts';
import { runtimeWrapper } from '../../packages/cli/src/engine/runtime-wrapper.ts';
import { powerOff } from '../../packages/cli/src/lifecycle/containerd.ts';
import { removeFolder } from '../../packages/cli/src/lifecycle/remove-folder.ts';
import { ensureNodeImages } from '../../packages/cli/src/nodes/containerd.ts';
import { containerdConfigFiles } from '../../packages/cli/src/specs/containerd.ts';
import { clusterLayout, containerdFiles } from '../../packages/clusters/src/state/layout.ts';
import { systemClock } from '../../packages/daemon/src/index.ts';
import { architectureOf, sandboxImage } from '../../packages/images/src/index.ts';
import { eventually } from './eventually.ts';
import { succeed } from './run.ts';
import { testFolder } from './test-folder.ts';

/** Starts a containerd as `wherry up` configures it, in this network namespace. */
export async function startContainerd(name: string) {
  const layout = clusterLayout(testFolder(name), 'c');
  const files = containerdFiles(layout, 'node');
  const { signal } = new AbortController();
  const context = { clock: systemClock, environment: process.env, platform: 'linux', pid: process.pid, signal };
  const remove = async () => {
    await powerOff(context, layout, 'node', 0);
    await removeFolder(context, dirname(layout.folder));
  };
  await remove();
  const runc = runtimeWrapper(missingCapabilities(readFileSync('/proc/self/status', 'utf8')));
  for (const [path, text] of containerdConfigFiles(layout, 'node', '127.0.0.1', runc)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text.replace(/\[metrics]\n.*\n/, ''), { mode: 0o700 });
  }
  const log = openSync(join(layout.folder, 'containerd.log'), 'w');
  const daemon = spawn('containerd', [`--config=${files.config}`], { stdio: ['ignore', log, log] });
  const exited = once(daemon, 'exit');
  await eventually('containerd answers', () => succeed('ctr', ['--address', files.socket, 'version']));
  await ensureNodeImages(context, layout, ['node'], [sandboxImage(architectureOf(process.arch))]);
  const stop = async () => {
    daemon.kill('SIGKILL');
    await exited;
    await remove();
  };
  return { ...files, stop };
}
