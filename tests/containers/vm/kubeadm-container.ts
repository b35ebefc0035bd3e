// `wherry up --kubeadm` without root: a machine in a container, on a host with cgroup v2 and AppArmor.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROGRAM_VARIABLES } from './disk-files.ts';
import type { GuestCluster } from './guest-cluster.ts';
import { checkNode, fetchFromPod, startServer } from './kubeadm-checks.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';
import { down } from './tour.ts';

const NODE = 'control-plane-1';

export async function kubeadmInContainer(cluster: GuestCluster, report: Report): Promise<void> {
  const { machine } = cluster;
  const failedBefore = report.failed.length;
  let before: readonly string[] = [];
  const isUp = await report.step('"up --kubeadm" works for a member of group docker', async () => {
    await machine.startDocker();
    before = await hostState(machine);
    const said = await cluster.sh(`${PROGRAM_VARIABLES} wherry up --kubeadm --nodes 0 --timeout 20m 2>&1`);
    assert.match(said, /inotify: all machines share 128 instances/);
    await cluster.connect();
  });
  if (!isUp) {
    return;
  }
  const serviceAnswers = async () => assert.deepEqual(await fetchFromPod(cluster, NODE, ['web']), ['web']);
  await report.step('a pod reaches a Service by name', async () => {
    await startServer(cluster, 'web', NODE);
    await serviceAnswers();
  });
  await checkNode(cluster, report, NODE);
  await report.step('doctor finds nothing wrong, and no unit has failed', async () => {
    assert.match(await cluster.sh('wherry doctor'), /cgroups +v2/);
    assert.equal(await cluster.sh(`wherry node shell ${NODE} -- systemctl --failed --no-legend`), '');
  });
  await report.step('the Service answers again after "down" and "up"', async () => {
    await cluster.sh('wherry down && wherry up --timeout 20m');
    await cluster.connect();
    await serviceAnswers();
  });
  // After a failure the cluster stays, for its logs.
  if (report.failed.length > failedBefore) {
    return;
  }
  await report.step('"down --delete" leaves sysctls, cgroups, mounts and devices as they were', async () => {
    await down(cluster);
    // The kernel loads modules on demand, and they bring settings of their own.
    const nameOf = (line: string) => line.split(':')[0];
    const known = new Set(before.map(nameOf));
    const after = (await hostState(machine)).filter((line) => !line.startsWith('sysctl ') || known.has(nameOf(line)));
    assert.deepEqual(after, before);
  });
}

async function hostState(machine: Machine): Promise<readonly string[]> {
  const script = readFileSync(join(import.meta.dirname, '../machines/host-state.sh'), 'utf8');
  return (await machine.ok('sh', 'root', script)).split('\n');
}
