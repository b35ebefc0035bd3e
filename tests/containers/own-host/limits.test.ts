// Every kind of daemon at the host's limits of open files, processes and inotify. The tests run in order.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, holds } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { OwnMachine } from '../../lab/own-machine.ts';
import { create, fetchOn } from './workloads.ts';

/** Longer than the periods of the daemons' own timers that open files or start programs. */
const SHORTAGE_MS = 35_000;
const SERVERS = ['store', 'apiserver', 'balancer'];

const machine = new OwnMachine('hosts-limits', [
  'cannot program network policies',
  'nftables sync failed',
  'Unable to read config path',
]);
const sh = (script, ...args) => machine.run('sh', '-ec', script, 'sh', ...args);
const statuses = async () => JSON.parse(await machine.wherry('status', '-o', 'json')).daemons;
const logOf = (daemon, cluster = machine.clusterName) =>
  readFileSync(join(machine.logsOf(cluster), `${daemon}.jsonl`), 'utf8');
let daemons = [];
let round = 0;

/** It changes only the soft limit, which needs no capability to be raised again. */
const limitFiles = (some, limit) =>
  sh(`for pid; do prlimit --pid $pid --nofile=${limit}:; done`, ...some.map(({ pid }) => String(pid)));

async function expectSameProcesses() {
  const living = await sh(
    'for pid; do kill -0 $pid 2>/dev/null || echo $pid; done',
    ...daemons.map(({ pid }) => `${pid}`),
  );
  const ended = daemons.filter(({ pid }) => living.split('\n').includes(String(pid)));
  expect(ended.map(({ name }) => `${name}: ${logOf(name).trim().split('\n').at(-1)}`)).toEqual([]);
}

/** Work for the scheduler, the controllers, the provisioner, the kubelet, the proxy, DNS and the ingress controller. */
async function addWork() {
  const name = `web-${++round}`;
  const claim = { name: 'data', persistentVolumeClaim: { claimName: name } };
  const container = { name: 'web', image: 'wherry/echo:1', volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  const storage = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
  await create(machine, [
    { kind: 'PersistentVolumeClaim', metadata: { name }, spec: storage },
    { kind: 'Pod', metadata: { name }, spec: { containers: [container], volumes: [claim] } },
  ]);
  await machine.wherry('create', 'deployment', name, '--image=wherry/echo:1');
  await machine.wherry('expose', 'deployment', name, '--type=LoadBalancer', '--port=80', '--target-port=8080');
  await machine.wherry('create', 'ingress', name, `--rule=${name}/*=${name}:80`);
}

async function expectWorkDone() {
  const name = `web-${round}`;
  await eventually('all daemons are healthy', () => machine.wherry('status'));
  await machine.wherry('wait', `pod/${name}`, '--for=condition=Ready', '--timeout=200s');
  await machine.wherry('wait', `ingress/${name}`, '--for=jsonpath={.status.loadBalancer.ingress}', '--timeout=200s');
  expect(await machine.wherry('get', 'pod/witness', '-o', 'jsonpath={..restartCount}')).toBe('0');
  await eventually('the load balancer answers', async () => {
    const address = await machine.wherry('get', `service/${name}`, '-o', 'jsonpath={..ingress[0].ip}');
    await fetchOn(machine, address);
  });
  await expectSameProcesses();
}

beforeAll(async () => {
  await machine.start();
  await machine.wherry('up', '--nodes=1', '--hollow-nodes=1', '--apiservers=2', '--vertical-pod-autoscaler');
  await machine.wherry('cordon', 'hollow-node-1');
  await machine.wherry('run', 'witness', '--image=wherry/echo:1');
  await machine.wherry('wait', 'pod/witness', '--for=condition=Ready', '--timeout=200s');
  daemons = await statuses();
});
afterAll(() => machine.remove());

test('a daemon with too many clients turns some away, says so, and accepts again', async () => {
  const flood = `
    const sockets = process.argv.slice(1).flatMap((address) => {
      const { hostname, port } = new URL('tcp://' + address.replace('0.0.0.0', '127.0.0.1'));
      return Array.from({ length: 130 }, () => net.connect(port, hostname).on('error', () => {}));
    });
    setTimeout(() => process.exit(0), 8000);`;
  // One at a time would take minutes. A balancer passes its clients on, so it comes last.
  for (const isBalancer of [false, true]) {
    const flooded = daemons.filter(({ kind }) => (kind === 'balancer') === isBalancer);
    await limitFiles(flooded, '$(($(ls /proc/$pid/fd | wc -l) + 100))');
    // A daemon reads its limit once a second.
    await sleep(1_000);
    await machine.run(process.execPath, '-e', flood, ...flooded.map(({ addresses }) => addresses[0]));
    await eventually(
      'each has logged the shortage and its end',
      () => {
        const silent = flooded.filter(
          ({ name }) => !/too many open files.*accepting connections again/s.test(logOf(name)),
        );
        expect(silent.map(({ name }) => name)).toEqual([]);
      },
      { timeoutMs: 30_000 },
    );
    await limitFiles(flooded, 4096);
  }
  await expectSameProcesses();
});

test('no daemon but the store ends while it can open no file, and all do their work afterwards', async () => {
  await limitFiles(
    daemons.filter(({ kind }) => !SERVERS.includes(kind)),
    3,
  );
  await addWork();
  // As etcd, the store exits when it cannot list its directory.
  await limitFiles(
    daemons.filter(({ kind }) => kind !== 'store'),
    3,
  );
  await holds(expectSameProcesses, SHORTAGE_MS, 2_000);
  await limitFiles(daemons, 4096);
  await expectWorkDone();
});

test('no daemon ends while it can start no process or thread, and all do their work afterwards', async () => {
  const parent = (await sh('[ -d /sys/fs/cgroup/pids ] && echo /sys/fs/cgroup/pids || echo /sys/fs/cgroup')).trim();
  const group = join(parent, `wherry-test-${machine.clusterName}`);
  const pids = daemons.map(({ pid }) => String(pid));
  await sh(`mkdir -p ${group}; for pid; do echo $pid >${group}/cgroup.procs; done; echo 0 >${group}/pids.max`, ...pids);
  try {
    await addWork();
    await holds(expectSameProcesses, SHORTAGE_MS, 2_000);
  } finally {
    await sh(`for pid in $(cat ${group}/cgroup.procs); do echo $pid >${parent}/cgroup.procs; done; rmdir ${group}`);
  }
  await expectWorkDone();
});

test('without inotify a cluster starts, and its kubelet says so and finds a static pod', async () => {
  await machine.wherry('down');
  const name = `${machine.clusterName}-inotify`;
  const folder = dirname(machine.logsOf(name));
  const manifests = join(folder, 'data/node-1/manifests');
  const up = ['sh', join(repository, 'wherry'), 'up', `--name=${name}`, '--runtime=hollow', '--nodes=1'];
  // The limit belongs to the user namespace, so the rest of the host keeps its own.
  const limited = 'echo 0 >/proc/sys/user/max_inotify_instances; exec "$@"';
  await machine.run('unshare', '--map-root-user', 'sh', '-ec', limited, 'sh', ...up);
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a' },
    spec: { containers: [{ name: 'a', image: 'a' }] },
  };
  await sh('mkdir -p "$1"; echo "$2" >"$1/a.json"', manifests, JSON.stringify(pod));
  await machine.wherry('wait', 'pod/a-node-1', '--for=create', '--timeout=90s', `--kubeconfig=${folder}/kubeconfig`);
  expect(logOf('kubelet-node-1', name)).toMatch(/EMFILE.*Unable to read config path/);
  await machine.wherry('down', '--delete', `--name=${name}`);
});
