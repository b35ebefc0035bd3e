// docs/operate/three-hosts.md, with one host for the control plane and one that joins.
import assert from 'node:assert/strict';
import { resources } from '@wherry/api';
import { installed } from './disk.ts';
import { fetchCommand, fetchInPod, type GuestCluster, namespace } from './guest-cluster.ts';
import type { Machine } from './machine.ts';
import type { Report } from './report.ts';

const deploy = `${installed}/deploy/systemd`;
const daemons = ['store', 'apiserver', 'scheduler', 'controller-manager', 'dns', 'kubelet', 'proxy'];
const units = daemons.map((daemon) => `wherry@${daemon}`).join(' ');

async function prepareHost(machine: Machine): Promise<void> {
  await machine.ok(`cp ${deploy}/90-wherry.conf /etc/sysctl.d/ && sysctl --system`);
  await machine.ok(`mkdir -p /etc/docker && cp ${deploy}/docker-daemon.json /etc/docker/daemon.json`);
  await machine.startDocker();
}

export async function installUnits(cluster: GuestCluster): Promise<void> {
  const { machine } = cluster;
  const { name, address } = machine;
  const out = '--out /etc/wherry';
  const server = `--server https://${address}:6443`;
  await prepareHost(machine);
  await machine.ok(`wherry pki init ${out} --apiserver-address ${address} --apiserver-address ${name}`);
  for (const daemon of ['scheduler', 'controller-manager', 'dns']) {
    await machine.ok(`wherry pki kubeconfig ${daemon} ${out} ${server} --file /etc/wherry/kubeconfigs/${daemon}.conf`);
  }
  await machine.ok(`wherry pki store ${name} ${out} --address ${address}`);
  await machine.ok(`wherry pki node ${name} ${out} --address ${address} ${server}`);
  await machine.ok(`HOSTS=${name}=${address} sh ${deploy}/install.sh ${name} ${daemons.join(' ')}`);
  // Each machine's clock runs as fast as it gets work done: to an idle one, a busy one seems silent.
  await machine.ok('echo WHERRY_NODE_MONITOR_GRACE_PERIOD=30m >>/etc/wherry/controller-manager.env');
  await cluster.sh(`systemctl daemon-reload && systemctl enable --now ${units} && wherry addons apply`);
  await cluster.connect();
  await cluster.nodeIs(name, 'True');
  cluster.echoUrl = `http://${address}:30080`;
  await cluster.applyEcho();
}

export async function systemd(cluster: GuestCluster, report: Report): Promise<void> {
  const { machine } = cluster;
  const pods = await cluster.readyPods('echo', 2);
  await report.step('systemd starts a killed kubelet again, which keeps its containers', async () => {
    const containers = await machine.ok('docker ps -q');
    const pid = 'systemctl show --value -p MainPID wherry@kubelet';
    const before = await machine.ok(pid);
    await machine.ok('systemctl kill -s KILL wherry@kubelet');
    await machine.eventually('the kubelet', () => machine.ok(fetchCommand('http://127.0.0.1:10248/healthz')));
    assert.notEqual(await machine.ok(pid), before);
    await podReachesEcho(cluster, machine);
    const running = (await machine.ok('docker ps -q')).split('\n');
    assert.deepEqual(
      containers.split('\n').filter((id) => !running.includes(id)),
      [],
    );
  });
  await report.step('rules come back after "systemctl restart nftables"', async () => {
    const tables = async () => (await machine.ok('nft list tables')).match(/^.*wherry.*$/gm)?.sort();
    const before = await tables();
    assert(before?.includes('table ip wherry-node'), String(before));
    await machine.ok('systemctl restart nftables');
    await machine.eventually('the tables', async () => assert.deepEqual(await tables(), before), 30);
    await cluster.echoAnswers(pods);
  });
  await report.step('the units and the pods come back after a reboot, with no command', async () => {
    await machine.reboot();
    await cluster.connect();
    await cluster.echoAnswers(pods);
    assert.deepEqual(
      (await machine.ok(`systemctl is-active ${units}`)).split('\n'),
      daemons.map(() => 'active'),
    );
  });
}

export async function join(cluster: GuestCluster, worker: Machine, report: Report): Promise<void> {
  const { machine } = cluster;
  const joined = await report.step('a second machine without nft joins by a token', async () => {
    await prepareHost(worker);
    await worker.ok('mv /usr/sbin/nft /root/');
    const packages = await worker.ok('dpkg-query -W');
    const command = await cluster.sh('wherry token create --print-join-command');
    await worker.ok(`date -s @${await machine.ok('date +%s')}`);
    await worker.ok(command);
    await cluster.nodeIs(worker.name, 'True');
    assert.equal(await worker.ok('dpkg-query -W'), packages, 'the installed packages changed');
  });
  if (!joined) {
    return;
  }
  await report.step('its pod reaches a Service on the first by name', () => podReachesEcho(cluster, worker));
  await report.step('its NodePort leads to the pods of the first', async () => {
    assert.match(await machine.ok(fetchCommand(`http://${worker.address}:30080`)), /^Hello from echo-.* on host-1/);
  });
  await report.step('"reset" leaves no container, rule or route', async () => {
    await worker.ok('wherry reset --force');
    const rules = await worker.ok('iptables-save; /root/nft list ruleset');
    assert.doesNotMatch(rules, /wherry/i);
    assert.equal(await worker.ok('docker ps -aq; ip route show proto 87; ls /root/.wherry'), '');
    await cluster.api.delete(resources.nodes, worker.name);
  });
}

async function podReachesEcho(cluster: GuestCluster, { name }: Machine): Promise<void> {
  await cluster.startPod(`client-${name}`, fetchInPod(`http://echo.${namespace}`), { nodeName: name });
  assert.match((await cluster.outcome(`client-${name}`)).log, /^Hello from echo-/);
}
