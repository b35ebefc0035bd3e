import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { longBalancerTimers, longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { getJson } from '../../upgrade/stored-objects.ts';
import { IMAGE, makeImage, manifest, program } from './prometheus.ts';

const twice = ['--apiservers=2', '--schedulers=2', '--controller-managers=2', '--dns=2'];
// Without a request limit, no daemon has the series of its rate limiter.
const limited = '--kube-controller-manager-arg=kube-api-qps=100';
const flags = [...twice, limited, ...longTimers, ...longBalancerTimers];
const cluster = new Cluster({ name: 'monitoring', nodes: 1, port: 17_811, flags });

/** One pod is throttled and has a claim; the other is evicted. */
const workloads = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: busy }
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: ${IMAGE}
      command: [/bin/sh, -c, 'echo a >/data/a; while :; do :; done']
      resources: { limits: { cpu: 20m } }
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
---
apiVersion: v1
kind: Pod
metadata: { name: writer }
spec:
  containers:
    - name: main
      image: ${IMAGE}
      command: [/bin/sh, -c, 'busybox dd if=/dev/zero of=/scratch/a bs=1M count=2; exec busybox sleep 900']
      volumeMounts: [{ name: scratch, mountPath: /scratch }]
  volumes: [{ name: scratch, emptyDir: { sizeLimit: 1Mi } }]
`;

async function api(path) {
  const proxy = '/api/v1/namespaces/monitoring/services/prometheus:9090/proxy';
  return (await cluster.withClient((client) => getJson(client, `${proxy}/api/v1/${path}`))).data;
}
const query = async (expression) => (await api(`query?${new URLSearchParams({ query: expression })}`)).result;
const targets = async () => (await api('targets?state=active')).activeTargets;
const tokenOf = async (account) => (await cluster.kubectlOk(['create', 'token', '-n', 'monitoring', account])).trim();
const curl = (url, ...args) => succeed('curl', ['-sk', '--noproxy', '*', ...args, url]);
const statusOf = (url, ...args) => curl(url, '-o', '/dev/null', '-w', '%{http_code}', ...args);
const bearer = (token) => ['-H', `Authorization: Bearer ${token}`];

function expectTargets(counts) {
  return eventually('every target is up', async () => {
    const found = await targets();
    expect(found.filter(({ health }) => health !== 'up').map((each) => [each.scrapeUrl, each.lastError])).toEqual([]);
    const groups = Map.groupBy(found, ({ labels }) => `${labels.job} ${labels.variant ?? ''}`.trim());
    expect(Object.fromEntries([...groups].map(([job, all]) => [job, all.length]))).toMatchObject(counts);
  });
}
const inEachWay = (job, count) => ({ [job]: count, [`${job} slices`]: count, [`${job} slis`]: count });

beforeAll(async () => {
  await cluster.up();
  await makeImage(cluster.home);
  await cluster.apply(manifest());
});

afterAll(async () => {
  await cluster.down();
  await run('docker', ['rmi', IMAGE]);
  rmSync(cluster.home, { recursive: true, force: true });
});

it('Prometheus scrapes every instance of every component', async () => {
  await expectTargets({
    ...inEachWay('apiserver', 2),
    ...inEachWay('kube-scheduler', 2),
    ...inEachWay('kube-controller-manager', 2),
    'kube-etcd': 1,
    'kube-etcd slices': 1,
    'kube-dns': 2,
    'kube-dns slices': 2,
    kubelet: 3,
    'kubelet slis': 1,
    'kube-proxy': 1,
  });
  // Only now, so that Prometheus has seen the counters before they rise.
  await cluster.apply(workloads);
});

const ofNode = '* on (instance) group_left (node) kubelet_node_name{node="node-1"}';
const slowest = (name, more = '') =>
  `histogram_quantile(0.99, sum by (instance, le) (rate(${name}_bucket{${more}}[5m])))`;
const ofBusy = (name) => `sum(increase(container_cpu_cfs_${name}_total{pod="busy",container="main"}[5m]))`;

it.each([
  `${ofBusy('throttled_periods')} / ${ofBusy('periods')} > 0.25`,
  `rate(kubelet_evictions{eviction_signal="emptydirfs.limit"}[5m]) ${ofNode} > 0`,
  `kubelet_running_pods ${ofNode} == 2`,
  `${slowest('kubelet_pleg_relist_duration_seconds')} ${ofNode} > 0`,
  `${slowest('kubelet_pod_worker_duration_seconds')} ${ofNode} > 0`,
  `${slowest('kubelet_pod_start_duration_seconds')} > 0`,
  `${slowest('kubelet_cgroup_manager_duration_seconds', 'operation_type="create"')} > 0`,
  'kubelet_certificate_manager_client_ttl_seconds > 300 * 86400 < 366 * 86400',
  'kubelet_certificate_manager_server_ttl_seconds > 300 * 86400 < 366 * 86400',
  'kubelet_volume_stats_used_bytes{persistentvolumeclaim="data"} > 0',
  'volume_manager_total_volumes{plugin_name="kubernetes.io/configmap",state="actual_state_of_world"} == 1',
  'rate(grpc_server_handled_total{job="kube-etcd",grpc_method="Txn",grpc_code="OK"}[5m]) > 0',
  'container_memory_cache{container="prometheus",image!=""} > 0',
  `${slowest('scheduler_scheduling_algorithm_duration_seconds')} > 0`,
  `${slowest('workqueue_queue_duration_seconds', 'job="kube-controller-manager"')} > 0`,
  `${slowest('apiserver_request_sli_duration_seconds', 'verb="POST"')} > 0`,
  'count(count by (job) (rest_client_request_duration_seconds_count)) == 4',
  'count(count by (job) (kubernetes_build_info)) == 5 and count(count by (git_version) (kubernetes_build_info)) == 1',
])('%s', async (expression) => {
  await eventually('it has a series', async () => expect(await query(expression)).not.toEqual([]));
});

it('has a series of each metric that the manual lists', async () => {
  const page = readFileSync(join(repository, 'docs/operate/monitoring.md'), 'utf8');
  const table = page.split('\n## ').find((section) => section.startsWith('Metrics\n'));
  const listed = [...table.matchAll(/^\|.*/gm)].flatMap(([row]) => row.match(/(?<=`)[a-z]+(_[a-z0-9]+)+(?=`)/g) ?? []);
  expect(listed.length).toBeGreaterThan(60);
  // A healthy cluster has no series of these.
  const rare = ['apiserver_request_terminations_total', 'aggregator_unavailable_apiservice_total'];
  await eventually('all are there', async () => {
    const names = await api('label/__name__/values');
    expect(
      listed.filter((name) => ![...names, ...rare].some((each) => [name, `${name}_count`].includes(each))),
    ).toEqual([]);
  });
});

it('promtool accepts each exposition', async () => {
  const token = await tokenOf('prometheus');
  for (const url of new Set((await targets()).map(({ scrapeUrl }) => scrapeUrl))) {
    const input = await curl(url, '-f', ...bearer(token));
    const { code, stderr } = await run(await program('promtool'), ['check', 'metrics'], { input });
    // 3 is for advice on names, and upstream's own do not all follow it.
    const advice = stderr
      .split('\n')
      .filter((line) => line !== '' && !/suffix|base unit|abbreviated|type '/.test(line))
      // Upstream's label is clusterCIDR.
      .filter((line) => !/^node_ipam_controller_\w+ label names should be written in 'snake_case'/.test(line));
    expect({ url, advice, isAccepted: code === 0 || code === 3 }).toEqual({ url, advice: [], isAccepted: true });
  }
});

it.each(['scheduler', 'controller-manager'])('the %s asks for credentials, except on loopback', async (kind) => {
  const { addresses } = (await cluster.daemons()).find(({ name }) => name === `${kind}-1`);
  const [loopback, gateway] = addresses;
  const certificate = (name) => ['crt', 'key'].map((end) => cluster.path(`pki/clients/${name}.${end}`));
  const as = (name) => ['--cert', certificate(name)[0], '--key', certificate(name)[1]];
  const metrics = `https://${gateway}/metrics`;
  expect({
    plainOnLoopback: await statusOf(`http://${loopback}/metrics`),
    secureOnLoopback: await statusOf(`https://${loopback}/metrics`),
    health: await statusOf(`https://${gateway}/healthz`),
    anonymous: await statusOf(metrics),
    badToken: await statusOf(metrics, ...bearer('bad')),
    withoutRole: await statusOf(metrics, ...bearer(await tokenOf('default'))),
    administrator: await statusOf(metrics, ...as('admin')),
    certificateWithoutRole: await statusOf(metrics, ...as('proxy')),
  }).toEqual({
    plainOnLoopback: '200',
    secureOnLoopback: '200',
    health: '200',
    anonymous: '403',
    badToken: '401',
    withoutRole: '403',
    administrator: '200',
    certificateWithoutRole: '403',
  });
  expect(await curl(`http://${gateway}/metrics`)).toBe('Client sent an HTTP request to an HTTPS server.\n');
});

it('"up" drops the target of a removed daemon, and adds the port to the Service of an earlier release', async () => {
  const withoutPort = JSON.stringify([{ op: 'remove', path: '/spec/ports/2' }]);
  await cluster.kubectlOk(['patch', '-n', 'kube-system', 'service/kube-dns', '--type=json', '-p', withoutPort]);
  await cluster.wherryOk(['up', '--schedulers=1'], { timeoutMs: 300_000 });
  const { spec } = await cluster.get(['-n', 'kube-system', 'service/kube-dns']);
  expect(spec.ports.map(({ name }) => name).sort()).toEqual(['dns', 'dns-tcp', 'metrics']);
  await expectTargets(inEachWay('kube-scheduler', 1));
});

it("a controller-manager with the user's own address answers plain HTTP there, as that of a release does", async () => {
  await cluster.wherryOk(['up', '--kube-controller-manager-arg=bind-address=0.0.0.0'], { timeoutMs: 300_000 });
  const { scrapeUrl } = (await targets()).find(({ labels }) => labels.job === 'kube-controller-manager');
  expect(await statusOf(scrapeUrl.replace('https:', 'http:'))).toBe('200');
  await expectTargets(inEachWay('kube-controller-manager', 2));
});

it('"up --disable dns" removes the Service that got the port, and its Endpoints', async () => {
  await cluster.wherryOk(['up', '--disable=dns'], { timeoutMs: 300_000 });
  const names = await cluster.kubectlOk(['get', 'services,endpoints', '-n', 'kube-system', '-o', 'name']);
  expect(names).toContain('kube-scheduler');
  expect(names).not.toContain('kube-dns');
});
