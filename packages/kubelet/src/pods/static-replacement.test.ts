// A static pod's next version, while the runtime refuses to remove the dead container of the former one.
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seededRandom } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { RuntimeError } from '../runtime/runtime.ts';
import { hollowClock, startTestKubelet } from '../testing/test-kubelet.ts';

async function start() {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-manifests-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'a.yaml');
  const write = async (image: string) => {
    const spec = { hostNetwork: true, terminationGracePeriodSeconds: 1, containers: [{ name: 'c', image }] };
    await writeFile(
      join(folder, '.draft'),
      JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec }),
    );
    await rename(join(folder, '.draft'), file);
  };
  await write('x:1');
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1) });
  Object.defineProperty(runtime, 'follow', { value: undefined });
  const kubelet = await startTestKubelet({ runtime, config: { manifestPath: folder } });
  onTestFinished(() => kubelet[Symbol.asyncDispose]());
  const containers = async () => (await runtime.list()).flatMap((pod) => pod.containers);
  const shown = async () => (await containers()).map(({ image, phase }) => `${image} ${phase}`).sort();
  await expect.poll(shown).toEqual(['x:1 running']);

  const [{ id: stuck, sandboxId }] = await containers();
  const remove = runtime.remove.bind(runtime);
  vi.spyOn(runtime, 'remove').mockImplementation(async (id) => {
    if (id === stuck) {
      throw new RuntimeError('refused', 'cannot remove snapshot with child');
    }
    // A CRI runtime keeps a sandbox that has containers.
    if (id !== sandboxId) {
      await remove(id);
    }
  });
  return { file, write, shown };
}

it('the pod of a changed manifest starts', async () => {
  const { write, shown } = await start();
  await write('x:2');
  await expect.poll(shown).toEqual(['x:1 exited', 'x:2 running']);
});

it('the pod of a manifest that was moved away and back starts', async () => {
  const { file, write, shown } = await start();
  await rm(file);
  await expect.poll(shown).toEqual(['x:1 exited']);
  await write('x:1');
  await expect.poll(shown).toEqual(['x:1 exited', 'x:1 running']);
});
