// Machines in the role of hosts that only ssh reaches. A script plays Vagrant, with the engine as its power switch.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clusterContract, realSubject } from '../../harness/cluster-contract.ts';
import { eventually } from '../../harness/eventually.ts';
import { pathOf } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { docker, FIRST, SLOW, TestMachines } from './test-machines.ts';

const cluster = new TestMachines('machines-hosts');
const folder = testFolder('machines-hosts-user');
const home = join(folder, 'home');
const HOSTS = `--hosts=${FIRST},admin@node-1`;
let worker: string;

/** As a user who has no folder of that cluster. */
const environment = { WHERRY_HOME: home, PATH: `${folder}:${process.env['PATH']}` };
const wherry = (line: string) => cluster.wherry(line, { environment });
const stateOf = async (name: string, flag = HOSTS) => {
  const { machines, daemons } = JSON.parse(await wherry(`status -o json ${flag}`));
  return [...machines, ...daemons].find((each) => each.name === name).state;
};
const pings = async () => (await cluster.attempt(`node shell ${FIRST} -- ping -c 1 -W 2 node-1`)).code === 0;

beforeAll(async () => {
  cluster.isBrokenOnPurpose = true;
  await cluster.create('--nodes 1');
  await cluster.on(
    'node-1',
    `useradd --create-home --password '*' admin
    cp /etc/ssh/authorized_keys/{root,admin}
    echo 'admin ALL=(ALL) NOPASSWD:ALL' >/etc/sudoers.d/admin`,
  );
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text, { mode: 0o700 });
  write('key', await cluster.on(FIRST, 'cat /etc/ssh/cluster_key'));
  write('known', await cluster.on(FIRST, 'cat /etc/ssh/ssh_known_hosts'));
  const machines = (await cluster.status()).machines.slice(0, 2);
  worker = machines[1].container;
  const block = ({ name, address }) =>
    `Host ${name}\n  HostName ${address}\n  User root\n  IdentityFile ${folder}/key\n  UserKnownHostsFile ${folder}/known\n\n`;
  write('config', machines.map(block).join(''));
  write('ssh', `#!/bin/sh\nexec ${await pathOf('ssh')} -F ${folder}/config "$@"\n`);
  write('Vagrantfile', '');
  write(
    'vagrant',
    `#!/bin/sh -e
    running() { docker exec ${worker} systemctl is-active --quiet ssh; }
    case $* in
      ssh-config*) running; cat "$VAGRANT_CWD/config" ;;
      'halt --force node-1') docker kill ${worker} ;;
      'up --no-provision node-1') docker start ${worker}; until running; do sleep 1; done ;;
      *) exit 1 ;;
    esac\n`,
  );
});

afterAll(async () => {
  await cluster.remove();
  rmSync(folder, { recursive: true, force: true });
});

test.each(clusterContract)('on machines, %s', (_, play) => play(realSubject((words) => cluster.attempt(words))));

test.each(clusterContract)('on hosts, %s', (_, play) =>
  play(realSubject((words) => cluster.attempt([...words, HOSTS], { environment }))),
);

test('a run is a guest, counts the packets of its partition, and starts again what it has killed', async () => {
  const file = join(folder, 'cut.yaml');
  const steps = [
    { fault: 'partition', target: ['node-1', 'apiserver'], for: '20m', name: 'cut' },
    { until: { node: 'node-1', ready: false }, within: '5m' },
    { run: 'status -o json', matches: 'kubelet-node-1' },
    { stop: 'cut' },
    { until: { node: 'node-1', ready: true }, within: '5m' },
    { run: 'daemon kill scheduler-1' },
  ];
  writeFileSync(file, JSON.stringify({ title: 'A cut', cluster: { nodes: 1 }, steps }));
  const { faults } = JSON.parse(await wherry(`lab run ${file} ${HOSTS} --yes -o json`));
  expect(faults[0].hits).toBeGreaterThan(0);
  expect(await stateOf('scheduler-1')).toBe('running');
});

test('ssh passes a host that is disconnected', async () => {
  await wherry(`fault add disconnect-node node-1 --for 20m ${HOSTS}`);
  expect(await pings()).toBe(false);
  expect(await wherry(`daemon logs kubelet-node-1 --tail 5 ${HOSTS}`)).not.toBe('');
  await wherry(`fault clear --all ${HOSTS}`);
  expect(await pings()).toBe(true);
});

test('faults end by themselves when the computer that made them has forgotten them', async () => {
  for (const fault of ['kill scheduler', 'pause controller-manager', 'kill-node node-1']) {
    await wherry(`fault add ${fault} --for 2m ${HOSTS}`);
  }
  rmSync(home, { recursive: true });
  expect([await stateOf('scheduler-1'), await stateOf('node-1'), await pings()]).toEqual(['gone', 'stopped', false]);
  await cluster.healthy();
  for (const node of [FIRST, 'node-1']) {
    expect(
      await cluster.on(node, 'find /var/lib/wherry-outages/* /etc/systemd/system -path "*wherry-[eo]*" || true'),
    ).toBe('');
  }
});

test('a boot ends a kill', async () => {
  await wherry(`daemon kill scheduler-1 ${HOSTS}`);
  await cluster.wherry(`node kill ${FIRST}`);
  await cluster.wherry(`node start ${FIRST}`);
  await cluster.healthy();
});

test('Vagrant names the hosts, and is their power switch', async () => {
  const flag = `--vagrant=${folder}`;
  await wherry(`fault add kill-node node-1 --for 20m ${flag}`);
  expect(await docker('inspect', '--format={{.State.Status}}', worker)).toBe('exited\n');
  expect(await stateOf('node-1', flag)).toBe('stopped');
  await wherry(`fault clear --all ${flag}`);
  await eventually('its kubelet runs', async () => expect(await stateOf('kubelet-node-1', flag)).toBe('running'), SLOW);
});
