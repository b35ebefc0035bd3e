// Both compose files on a host like today's Ubuntu: cgroup v2, swap, and AppArmor profiles for ordinary programs.
import assert from 'node:assert/strict';
import { resources } from '@wherry/api';
import { installed } from './disk.ts';
import { COMPOSE_FILE, COMPOSE_IMAGE, MACHINE_IMAGE } from './disk-files.ts';
import type { GuestCluster } from './guest-cluster.ts';
import { checkLimits, checkNode, podsReachEachOther, startServer } from './kubeadm-checks.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';

export async function composeCluster(cluster: GuestCluster, report: Report): Promise<void> {
  const compose = `WHERRY_IMAGE=${COMPOSE_IMAGE} WHERRY_HOST_FOLDER=$HOME docker compose -f ${COMPOSE_FILE}`;
  const isUp = await report.step('all three workers become Ready', async () => {
    await prepareHost(cluster.machine);
    await cluster.sh(`${compose} up --detach`);
    await cluster.connect();
    for (const name of ['worker-1', 'worker-2', 'worker-3']) {
      await cluster.nodeIs(name, 'True', 900);
    }
  });
  if (!isUp) {
    return;
  }
  await checkTraffic(cluster, report, 'worker-1', 'worker-2');
  await checkLimits(cluster, report, 'worker-3');
}

/** Two of the file's five machines: three control planes on one emulated processor would lose their Leases. */
export async function composeMachines(cluster: GuestCluster, report: Report): Promise<void> {
  const compose = `WHERRY_IMAGE=${MACHINE_IMAGE} docker compose -f ${installed}/deploy/kubeadm/compose.yaml`;
  const isUp = await report.step('a control plane and a worker become Ready', async () => {
    await prepareHost(cluster.machine);
    await cluster.sh(`${compose} up --wait control-plane-1 && ${compose} up --wait --no-deps node-1`);
    await cluster.sh(`${compose} cp control-plane-1:/etc/kubernetes/admin.conf kubeconfig`);
    await cluster.connect();
    for (const name of ['control-plane-1', 'node-1']) {
      await cluster.nodeIs(name, 'True');
    }
  });
  if (!isUp) {
    return;
  }
  await report.step(
    "machines have UUIDs of their own and no swap, and the host's profiles spare their tools",
    async () => {
      const { items } = await cluster.api.list(resources.nodes);
      assert.equal(new Set(items.map(({ status }) => status.nodeInfo.systemUUID)).size, 2);
      const script = 'swapon --show; hostname; systemd-detect-virt; systemctl --failed --no-legend';
      assert.equal(await cluster.sh(`${compose} exec -T node-1 sh -ec '${script}'`), 'node-1\ndocker');
    },
  );
  await checkTraffic(cluster, report, 'control-plane-1', 'node-1');
  await checkNode(cluster, report, 'node-1');
}

/** A profile without rules allows nothing. Like Ubuntu's, it also attaches to that path in a privileged container. */
async function prepareHost(machine: Machine): Promise<void> {
  await machine.ok('fallocate --length 1G /swap && chmod 600 /swap && mkswap /swap && swapon /swap');
  await machine.startDocker();
  const profiles = ['hostname', 'systemd-detect-virt', 'tar'].map((name) => `profile ${name} /usr/bin/${name} {}\n`);
  await machine.ok('apparmor_parser --add && ! hostname', 'root', profiles.join(''));
}

async function checkTraffic(cluster: GuestCluster, report: Report, one: string, other: string): Promise<void> {
  await report.step('pods on two nodes reach each other, by address and by the name of a Service', async () => {
    await Promise.all([one, other].map((name) => startServer(cluster, `web-${name}`, name)));
    await podsReachEachOther(cluster, one, other);
  });
}

export async function composeDown(cluster: GuestCluster): Promise<void> {
  await cluster.sh('docker compose --project-name $(docker compose ls --quiet) down --volumes --timeout 0');
  const left = await cluster.machine.ok('docker ps -aq; docker volume ls -q; swapon --show=NAME --noheadings');
  assert.equal(left, '/swap');
}
