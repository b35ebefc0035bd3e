// What must hold on any cluster of kubeadm under cgroup v2, on VMs and in containers.
import assert from 'node:assert/strict';
import { type Pod, resources } from '@wherry/api';
import { type GuestCluster, namespace } from './guest-cluster.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';

/** A pod and a Service of that name, which answer with it. busybox starts much faster than Node.js under emulation. */
export async function startServer(cluster: GuestCluster, name: string, nodeName: string): Promise<Pod> {
  const labels = { app: name };
  const command = ['sh', '-c', `echo ${name} >/tmp/index.html && exec busybox httpd -f -h /tmp`];
  const containers = [{ name: 'main', image: 'wherry/echo:1', command, resources: { limits: { memory: '32Mi' } } }];
  const spec = { nodeName, containers };
  await cluster.api.create(resources.pods, { metadata: { name, labels }, spec }, { namespace });
  const service = { metadata: { name }, spec: { selector: labels, ports: [{ port: 80 }] } };
  await cluster.api.create(resources.services, service, { namespace });
  const [pod] = await cluster.readyPods(name, 1);
  return pod;
}

/** @returns the answers that a new pod on that node gets. It waits for each, since a Service's rules come later. */
export async function fetchFromPod(
  cluster: GuestCluster,
  nodeName: string,
  hosts: readonly string[],
): Promise<readonly string[]> {
  const fetches = hosts.map((host) => `until busybox wget -qO- http://${host} 2>/dev/null; do sleep 2; done`);
  const { log } = await runPod(cluster, `client-${nodeName}`, fetches.join('; '), { nodeName });
  return log.trim().split('\n');
}

/** Needs a server `web-NODE` on both nodes. */
export async function podsReachEachOther(cluster: GuestCluster, one: string, other: string): Promise<void> {
  const reach = async (from: string, server: string): Promise<void> => {
    const [pod] = await cluster.readyPods(server, 1);
    assert.deepEqual(await fetchFromPod(cluster, from, [pod.status.podIP, server]), [server, server]);
  };
  await reach(one, `web-${other}`);
  await reach(other, `web-${one}`);
}

/** Waits until the VM is a Ready node at its address on the link, and starts the server `web-NODE` there. */
export async function servesOnLink(cluster: GuestCluster, { name, address }: Machine): Promise<void> {
  await cluster.nodeIs(name, 'True');
  const { status } = await cluster.api.get(resources.nodes, name);
  assert.equal(status.addresses.find(({ type }) => type === 'InternalIP').address, address);
  await startServer(cluster, `web-${name}`, name);
}

export async function checkLimits(cluster: GuestCluster, report: Report, nodeName: string): Promise<void> {
  // A control plane requests 850m of the guest's one processor.
  const spec = { nodeName, limits: { memory: '32Mi', cpu: '100m' } };
  await report.step("a container's cgroup has its limits", async () => {
    const { log } = await runPod(cluster, 'limits', 'cd /sys/fs/cgroup; cat memory.max memory.oom.group cpu.max', spec);
    assert.equal(log, `${32 << 20}\n1\n10000 100000\n`);
  });
  await report.step('a container that exceeds its memory limit is OOMKilled', async () => {
    // containerd watches for the kill only once the container has started.
    const outcome = await runPod(cluster, 'oom', 'sleep 5; exec busybox tail /dev/zero', spec);
    assert.deepEqual(outcome, { phase: 'Failed', exitCode: 137, reason: 'OOMKilled', log: '' });
  });
}

export async function checkNode(cluster: GuestCluster, report: Report, nodeName: string): Promise<void> {
  await checkLimits(cluster, report, nodeName);
  await report.step('a pod resolves outside names beside systemd-resolved', async () => {
    const { log } = await runPod(cluster, 'outside', 'nslookup -type=a outside.test.', { nodeName });
    assert.match(log, /203\.0\.113\.7/);
  });
}

async function runPod(cluster: GuestCluster, name: string, script: string, spec: object) {
  await cluster.startPod(name, script, spec);
  return cluster.outcome(name);
}
