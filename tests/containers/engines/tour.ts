// A whole cluster on the engine of newer-docker.long.test.ts: sample images, a Service, metrics and cleanup.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';

it('a cluster runs the sample image behind a Service, and measures its writable layer', async () => {
  const home = mkdtempSync(join(tmpdir(), 'wherry-tour-'));
  const options = { environment: { WHERRY_HOME: home, KUBECONFIG: undefined }, timeoutMs: 280_000 };
  const wherry = (line: string, ...more: string[]) =>
    succeed('sh', [join(repository, 'wherry'), ...line.split(' '), ...more], options);
  onTestFinished(async () => {
    await wherry('down --delete');
    rmSync(home, { recursive: true });
    expect(await succeed('docker', ['ps', '--all', '--quiet', '--filter', 'label=io.wherry.cluster=default'])).toBe('');
  }, 300_000);
  await wherry('up --nodes 2');
  await wherry(
    'run web --image=wherry/echo:1 --port=8080 --command -- sh -c',
    'cat /bin/busybox >/tmp/copy; exec node /app/server.mjs',
  );
  await wherry('expose pod web --port=80 --target-port=8080');
  await wherry('run client --image=wherry/echo:2');
  await wherry('wait --for=condition=Ready pod/web pod/client --timeout=120s');
  await eventually('the Service answers by name', async () => {
    expect(await wherry('exec client -- wget -q -O - http://web')).toContain('web');
  });
  const node = await wherry('get pod web -o jsonpath={.spec.nodeName}');
  await eventually(
    'the summary shows what was written',
    async () => {
      const { pods } = JSON.parse(await wherry(`get --raw /api/v1/nodes/${node}/proxy/stats/summary`));
      const { rootfs } = pods.find(({ podRef }: { podRef: { name: string } }) => podRef.name === 'web').containers[0];
      expect(rootfs.usedBytes).toBeGreaterThan(500_000);
      expect(rootfs.usedBytes).toBeLessThan(10_000_000);
      expect(rootfs.inodesUsed).toBeGreaterThan(0);
    },
    { timeoutMs: 90_000, everyMs: 2_000 },
  );
}, 900_000);
