// What other people's machines have: a firewall, or an engine without root.
import assert from 'node:assert/strict';
import type { GuestCluster } from './guest-cluster.ts';
import type { Report } from './report.ts';
import { up } from './tour.ts';

async function serves(cluster: GuestCluster, report: Report): Promise<void> {
  await report.step('two pods answer at the NodePort', () => cluster.applyEcho());
  await report.step('doctor finds nothing wrong', () => cluster.sh('wherry doctor'));
}

/** ufw drops what nodes send to the host. `up` must say so, and the rules that it prints must be enough. */
export async function behindUfw(cluster: GuestCluster, report: Report): Promise<void> {
  const isUp = await report.step('the cluster starts with the rules that "up" asks for', async () => {
    await cluster.sh('ufw allow 22/tcp && ufw --force enable && systemctl start docker');
    const { code, stderr } = await cluster.machine.run('wherry up --nodes 2 --timeout 20m');
    const rules = /"(ufw allow from [^"]+)"/.exec(stderr)?.[1];
    assert(code !== 0 && rules !== undefined, stderr);
    await cluster.sh(rules);
    await up(cluster);
  });
  if (isUp) {
    await serves(cluster, report);
  }
}

/** Docker puts its bridges in a zone that accepts everything, so no rule is needed. */
export async function behindFirewalld(cluster: GuestCluster, report: Report): Promise<void> {
  const isUp = await report.step('the cluster starts', async () => {
    await cluster.sh('systemctl start firewalld && firewall-cmd --state');
    await up(cluster);
  });
  if (!isUp) {
    return;
  }
  await serves(cluster, report);
  await report.step('the pods answer after a reload', async () => {
    await cluster.sh('firewall-cmd --reload');
    await cluster.echoAnswers(await cluster.readyPods('echo', 2));
  });
}

/** As Docker's page on rootless mode sets it up. That also switches the user's context to the new engine. */
export async function startRootlessDocker(cluster: GuestCluster): Promise<void> {
  const settings = '/etc/systemd/system/user@.service.d';
  await cluster.machine.ok(
    `mkdir -p ${settings} && cat >${settings}/delegate.conf && systemctl daemon-reload && loginctl enable-linger member`,
    'root',
    '[Service]\nDelegate=cpu cpuset io memory pids\n',
  );
  // The tool expects the docker command beside its scripts, which Debian keeps elsewhere.
  await cluster.machine.ok('ln -s /usr/share/docker.io/contrib/dockerd-rootless*.sh /usr/bin/');
  await cluster.sh('PATH=$PATH:/usr/sbin dockerd-rootless-setuptool.sh install --force');
  assert.match(await cluster.sh('docker info --format "{{.SecurityOptions}}"'), /name=rootless/);
}

export async function onRootlessDocker(cluster: GuestCluster, report: Report): Promise<void> {
  if (!(await report.step('the cluster starts', () => up(cluster)))) {
    return;
  }
  await report.step('it runs on the rootless engine', async () => {
    assert.match(await cluster.sh('docker ps --format "{{.Names}}"'), /wherry-default/);
    assert.equal(await cluster.machine.ok('docker ps -q'), '');
  });
  await serves(cluster, report);
}
