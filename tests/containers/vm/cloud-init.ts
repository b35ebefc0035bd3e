// deploy/vms/cloud-init.yaml and its script, on stock images with the two interfaces of Vagrant's guests.
import assert from 'node:assert/strict';
import { resources } from '@wherry/api';
import { type GuestCluster, namespace } from './guest-cluster.ts';
import { podsReachEachOther, servesOnLink } from './kubeadm-checks.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';

/** Both machines get the same file, so their names decide their roles. */
export const cloudInitSettings = {
  TOKEN: 'abcdef.0123456789abcdef',
  ENDPOINT: '192.0.2.11',
  INSTALL_FLAGS: "'--interface eth1'",
  KUBEADM_FLAGS: "'--ignore-preflight-errors NumCPU'",
};

/** Both machines have booted at once, so the worker has to wait for the control plane. */
export async function waitForCluster(cluster: GuestCluster, worker: Machine): Promise<void> {
  await waitForCloudInit(cluster.machine);
  await cluster.connect();
  // With two replicas, the control plane's pods would request more than its one processor.
  await cluster.api.patch(resources.deployments, 'coredns', { spec: { replicas: 1 } }, { namespace: 'kube-system' });
  await waitForCloudInit(worker);
  await Promise.all([cluster.machine, worker].map((machine) => servesOnLink(cluster, machine)));
  await cluster.sh('kubectl --namespace kube-system rollout status deployment/coredns --timeout 10m');
}

export async function cloudInit(cluster: GuestCluster, worker: Machine, report: Report): Promise<void> {
  const first = cluster.machine;
  const podsWork = () => podsReachEachOther(cluster, first.name, worker.name);
  await report.step('the API server advertises its address on the link', async () => {
    const { subsets } = await cluster.api.get(resources.endpoints, 'kubernetes', { namespace });
    assert.deepEqual(subsets[0].addresses, [{ ip: first.address }]);
  });
  await report.step('"wherry" runs beside Node.js 18, and cloud-init finds the file valid', async () => {
    assert.match(await worker.ok('node --version && wherry --version', 'member'), /^v18\..*\n.*\d+\.\d+\.\d+/);
    await worker.ok('cloud-init schema --system');
  });
  await report.step('pods on both reach each other, by address and by the name of a Service', podsWork);
  await report.step('the add-ons become ready', async () => {
    await first.ok('kubectl --namespace kube-system wait deployments --all --for condition=Available --timeout 10m');
    const { items } = await cluster.api.list(resources.daemonsets, { namespace: 'kube-system' });
    assert.deepEqual(
      items.map(({ metadata }) => metadata.name),
      ['kube-proxy', 'local-path', 'network-policy'],
    );
    await first.eventually("the worker's metrics", () => first.ok(`sleep 10; kubectl top node ${worker.name}`));
  });
  await report.step('the control plane and its pods come back after a reboot, without swap', async () => {
    await first.reboot();
    await cluster.connect();
    const hasRestarted = async (): Promise<void> => {
      const [pod] = await cluster.pods(`app=web-${first.name}`);
      assert.equal(pod.status.containerStatuses[0].restartCount, 1);
    };
    await first.eventually('the pod is started again', hasRestarted, 600);
    await podsWork();
    assert.equal(await first.ok('systemctl --failed --no-legend; swapon --show'), '');
  });
}

async function waitForCloudInit(machine: Machine): Promise<void> {
  // "cloud-init status --wait" polls often enough to slow an emulated processor down.
  const result = await machine.ok('until cat /run/cloud-init/result.json 2>/dev/null; do sleep 3; done');
  const output = await machine.ok('tail -n 40 /var/log/cloud-init-output.log');
  assert.deepEqual(JSON.parse(result).v1.errors, [], `${result}\n${output}`);
}
