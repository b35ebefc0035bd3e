// `wherry node install` and `kubeadm join` by hand, on a Debian 13 that has Docker.
import assert from 'node:assert/strict';
import { PROGRAM_VARIABLES } from './disk-files.ts';
import type { GuestCluster } from './guest-cluster.ts';
import { checkNode, podsReachEachOther, servesOnLink } from './kubeadm-checks.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';

const INSTALL = `umask 077; sudo ${PROGRAM_VARIABLES} wherry node install --yes`;

export async function joinByHand(cluster: GuestCluster, worker: Machine, report: Report): Promise<void> {
  const podsWork = () => podsReachEachOther(cluster, cluster.machine.name, worker.name);
  await report.step('the installer refuses the NAT address, and changes nothing', async () => {
    const { code, stderr } = await worker.run(INSTALL, 'member');
    assert.match(stderr, /10\.0\.2\.15 on eth0 is the NAT address.*--node-ip.*192\.0\.2\.13 on eth1/s);
    assert.equal(code, 1);
    await worker.ok('test ! -e /etc/kubernetes');
  });
  const isUp =
    (await report.step('with --node-ip it prepares a host beside Docker', async () => {
      await worker.startDocker();
      assert.match(await worker.ok('iptables --list-rules FORWARD'), /^-P FORWARD DROP$/m);
      await worker.ok(`${INSTALL} --node-ip ${worker.address} && test -x /usr/bin/kubectl`, 'member');
    })) &&
    (await report.step('the printed "kubeadm join" makes it a node', async () => {
      const command = await cluster.sh('kubeadm token create --print-join-command');
      await worker.ok(`date -s @${await cluster.sh('date +%s')}`);
      await worker.ok(`sudo ${command}`, 'member');
      await servesOnLink(cluster, worker);
    }));
  if (!isUp) {
    return;
  }
  await report.step('pods on both reach each other, by address and by the name of a Service', podsWork);
  await checkNode(cluster, report, worker.name);
  await report.step('a second installation and a restart of systemd-networkd leave the pods working', async () => {
    const before = await worker.ok("pgrep --full '^busybox httpd'");
    await worker.ok(INSTALL, 'member');
    await worker.ok('systemctl restart systemd-networkd && docker ps');
    await podsWork();
    assert.equal(await worker.ok("pgrep --full '^busybox httpd'"), before);
  });
}
