// The short way to a cluster on VMs: `wherry node install`, `kubeadm init` and `kubeadm join`.
import assert from 'node:assert/strict';
import { KUBEADM_CONFIG } from '../../../packages/cli/src/machines/installer/paths.ts';
import type { GuestCluster } from './guest-cluster.ts';
import { checkNode, fetchFromPod, startServer } from './kubeadm-checks.ts';
import { PROGRAM_VARIABLES } from './kubeadm-files.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';

export async function kubeadmOnHosts(
  cluster: GuestCluster,
  report: Report,
  second: () => Promise<Machine>,
): Promise<void> {
  const first = cluster.machine;
  const worker = await second();
  const podsReachEachOther = async (): Promise<void> => {
    await reach(cluster, first, worker);
    await reach(cluster, worker, first);
  };
  const isUp =
    (await report.step('the installer prepares two hosts, one of them beside Docker', async () => {
      await worker.startDocker();
      assert.match(await worker.ok('iptables --list-rules FORWARD'), /^-P FORWARD DROP$/m);
      await Promise.all([first, worker].map(routeOverLink));
      await Promise.all([first, worker].map(install));
    })) &&
    (await report.step('"kubeadm init" makes a Ready node', () => initialize(cluster))) &&
    (await report.step('"kubeadm join" makes a second', () => join(cluster, worker)));
  if (!isUp) return;
  await report.step('pods on both reach each other, by address and by the name of a Service', async () => {
    await Promise.all([first, worker].map((host) => startServer(cluster, serverOn(host), host.name)));
    await podsReachEachOther();
  });
  await checkNode(cluster, report, worker.name);
  await report.step('a second installation and a restart of systemd-networkd leave the pods working', async () => {
    const before = await worker.ok("pgrep --full '^busybox httpd'");
    await install(worker);
    await worker.ok('systemctl restart systemd-networkd && docker ps');
    await podsReachEachOther();
    assert.equal(await worker.ok("pgrep --full '^busybox httpd'"), before);
  });
  await report.step('the control plane and its pods come back after a reboot, with no command', async () => {
    await first.reboot();
    await cluster.connect();
    const hasRestarted = async (): Promise<void> => {
      const [pod] = await cluster.pods(`app=${serverOn(first)}`);
      assert.equal(pod.status.containerStatuses[0].restartCount, 1);
    };
    await first.eventually('the pod is started again', hasRestarted, 600);
    await podsReachEachOther();
    assert.equal(await first.ok('systemctl --failed --no-legend'), '');
  });
}

/** kubeadm and the pod network choose the device of the default route, and the kubelet what the host's name resolves to. */
async function routeOverLink(host: Machine): Promise<void> {
  const folder = '/etc/systemd/network';
  await host.ok(`sed -i /^Gateway=/d ${folder}/10-user.network`);
  await host.ok(`echo Gateway=192.0.2.1 | tee -a ${folder}/20-link-*.network && networkctl reload`);
  await host.ok(`echo KUBELET_EXTRA_ARGS=--node-ip=${host.address} >/etc/default/kubelet`);
}

async function install(host: Machine): Promise<void> {
  await host.ok(`umask 077; sudo ${PROGRAM_VARIABLES} wherry node install --yes`, 'member');
  await host.ok('test -x /usr/bin/kubectl', 'member');
}

async function initialize(cluster: GuestCluster): Promise<void> {
  const { machine } = cluster;
  // Each machine's clock runs as fast as it gets work done: to an idle one, a busy one seems silent.
  const grace = 'controllerManager: { extraArgs: [{ name: node-monitor-grace-period, value: 30m }] }\n';
  await machine.ok(`cat >>${KUBEADM_CONFIG}`, 'root', grace);
  await machine.ok(`sudo kubeadm init --config ${KUBEADM_CONFIG} --ignore-preflight-errors=NumCPU`, 'member');
  await cluster.connect();
  await cluster.nodeIs(machine.name, 'True');
  await cluster.sh('kubectl --namespace kube-system rollout status deployment/coredns --timeout 10m');
}

async function join(cluster: GuestCluster, worker: Machine): Promise<void> {
  const command = await cluster.sh('kubeadm token create --print-join-command');
  await worker.ok(`date -s @${await cluster.sh('date +%s')}`);
  await worker.ok(`sudo ${command}`, 'member');
  await cluster.nodeIs(worker.name, 'True');
}

const serverOn = ({ name }: Machine): string => `web-${name}`;

async function reach(cluster: GuestCluster, from: Machine, to: Machine): Promise<void> {
  const server = serverOn(to);
  const [pod] = await cluster.readyPods(server, 1);
  assert.deepEqual(await fetchFromPod(cluster, from.name, [pod.status.podIP, server]), [server, server]);
}
