// Behaviour that appears only with cgroup v2 under systemd, systemd-resolved and Debian 13's packages.
import assert from 'node:assert/strict';
import { resources } from '@wherry/api';
import { type GuestCluster, namespace } from './guest-cluster.ts';
import type { Report } from './report.ts';

const limits = { memory: '16Mi' };
const oomKilled = { phase: 'Failed', exitCode: 137, reason: 'OOMKilled' };

export async function cgroups(cluster: GuestCluster, report: Report): Promise<void> {
  const run = async (name: string, script: string, options: object) => {
    await cluster.startPod(name, script, options);
    return cluster.outcome(name);
  };
  await report.step('Docker uses cgroup v2 through systemd', async () => {
    assert.equal(await cluster.sh("docker info -f '{{.CgroupVersion}} {{.CgroupDriver}}'"), '2 systemd');
  });
  await report.step('each of nine OOM kills is reported as one', async () => {
    const names = Array.from({ length: 9 }, (_, index) => `oom-${index}`);
    for (const name of names) {
      await cluster.startPod(name, 'exec busybox tail /dev/zero', { limits });
    }
    for (const name of names) {
      assert.deepEqual(await cluster.outcome(name), { ...oomKilled, log: '' });
    }
  });
  await report.step('the OOM kill of a child ends the whole container', async () => {
    const script = 'busybox tail /dev/zero; echo survived';
    assert.deepEqual(await run('child-late', `sleep 10; ${script}`, { limits }), { ...oomKilled, log: '' });
    // This one may outrun the kubelet, and still must not count as a success.
    const { log: _, ...atOnce } = await run('child-early', script, { limits });
    assert.deepEqual(atOnce, oomKilled);
  });
  await report.step('exit code 137 alone is no OOM kill', async () => {
    assert.deepEqual(await run('exit', 'exit 137', { limits }), { ...oomKilled, reason: 'Error', log: '' });
  });
  await report.step('limits hold through "systemctl daemon-reload"', () => reload(cluster));
  for (const [name, spec] of Object.entries({
    'cluster-first': {},
    'policy-default': { dnsPolicy: 'Default' },
    'host-network': { hostNetwork: true },
  })) {
    await report.step(`a pod resolves outside names beside systemd-resolved: ${name}`, async () => {
      assert.match(await cluster.sh('cat /etc/resolv.conf'), /^nameserver 127\.0\.0\.53$/m);
      assert.match(
        (await run(name, 'cat /etc/resolv.conf; nslookup -type=a outside.test.', spec)).log,
        /203\.0\.113\.7/,
      );
    });
  }
}

async function reload(cluster: GuestCluster): Promise<void> {
  const { machine, api } = cluster;
  const spec = { limits: { ...limits, cpu: '255m' }, terminationGracePeriodSeconds: 0 };
  await cluster.startPod('quota', 'exec sleep 100000', spec);
  const container = async () => (await api.get(resources.pods, 'quota', { namespace })).status.containerStatuses[0];
  const { containerID } = await machine.eventually('the pod runs', async () => {
    const status = await container();
    assert(status.state.running, JSON.stringify(status));
    return status;
  });
  const scope = await machine.ok(`find /sys/fs/cgroup -name 'docker-${containerID.replace('docker://', '')}.scope'`);
  const read = async (files: string) => (await machine.ok(`cd '${scope}' && cat ${files}`)).split('\n');
  // runc rounds a quota up to systemd's whole percent, for upstream's kubelet too.
  const quotas = ['26000 100000', '26000 100000'];
  const killsGroup = () =>
    machine.eventually('oom.group', async () => assert.deepEqual(await read('memory.oom.group'), ['1']), 60);
  assert.deepEqual(await read('cpu.max ../cpu.max'), quotas);
  await killsGroup();
  await machine.ok('systemctl daemon-reload');
  await killsGroup();
  assert.deepEqual(await read('cpu.max ../cpu.max'), quotas);
  const after = await container();
  assert.deepEqual([after.containerID, after.resources.limits.cpu], [containerID, '255m']);
  const { items } = await api.list(resources.events, { namespace, fieldSelector: 'involvedObject.name=quota' });
  assert.deepEqual(
    items.filter(({ reason }) => reason.startsWith('Resize')),
    [],
  );
  await api.delete(resources.pods, 'quota', { namespace });
}
