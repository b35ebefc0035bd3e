import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { repository } from '../harness/repository.ts';
import { testFolder } from '../harness/test-folder.ts';
import { printRows } from './figures.ts';

const REPEATS = 3;
const SAMPLE_MS = 200;
const sizes = [
  { workloads: 10, seconds: 30 },
  { workloads: 50, seconds: 120 },
];

const home = testFolder('bench-own-service');

/** `own-service` for a small and a large application: `npm run bench -- own-service`. */
export async function run(): Promise<void> {
  mkdirSync(home, { recursive: true });
  try {
    // It builds the bundles and saves their compiled code.
    await measure(1);
    for (const { workloads, seconds } of sizes) {
      const runs = [];
      for (let count = 0; count < REPEATS; count++) {
        runs.push(await measure(workloads));
      }
      const what = `own-service, ${workloads} workloads`;
      printRows([
        { what, unit: 's', ours: runs.map((each) => each.seconds), goal: `≤ ${seconds}` },
        { what: 'CPU time of all its processes', unit: 's', ours: runs.map((each) => each.cpuSeconds), goal: '' },
        { what: 'PSS of all its processes', unit: 'MiB', ours: runs.map((each) => each.mebibytes), goal: '≤ 1,024' },
      ]);
    }
    process.stdout.write(`${availableParallelism()} cores; load average of five minutes: ${loadavg()[1].toFixed(1)}\n`);
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

/** Ten shapes in turn, each with a Service. One of them blocks the drain. */
function application(workloads: number): readonly object[] {
  return Array.from({ length: workloads }, (_, index) => {
    const name = `app-${index}`;
    const selector = { matchLabels: { app: name } };
    const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: selector };
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const stateful = {
      kind: 'StatefulSet',
      set: { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] },
    };
    const required = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } };
    const spread = {
      ...term,
      topologyKey: 'topology.kubernetes.io/zone',
      maxSkew: 1,
      whenUnsatisfiable: 'ScheduleAnyway',
    };
    const shapes = [
      { replicas: 1 },
      { replicas: 2 },
      { replicas: 2, budget: { maxUnavailable: 1 } },
      { replicas: 3, pod: required, budget: { minAvailable: 2 } },
      { replicas: 3, pod: { topologySpreadConstraints: [spread] } },
      { ...stateful, replicas: 1 },
      { ...stateful, replicas: 3, pod: required, budget: { maxUnavailable: 1 } },
      { replicas: 1, budget: { minAvailable: 1 } },
      { replicas: 2 },
      { kind: index < 20 ? 'DaemonSet' : 'Deployment' },
    ];
    const { kind = 'Deployment', replicas, pod, set, budget } = shapes[index % shapes.length];
    const container = {
      name: 'main',
      image: `shop.example/${name}:1`,
      resources: { requests: { cpu: '100m', memory: '128Mi' } },
      readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 10 },
      ...(set && { volumeMounts: [{ name: 'data', mountPath: '/data' }] }),
    };
    const template = { metadata: { labels: selector.matchLabels }, spec: { containers: [container], ...pod } };
    const metadata = { name };
    return [
      { apiVersion: 'apps/v1', kind, metadata, spec: { replicas, selector, template, ...set } },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: selector.matchLabels, ports: [{ port: 80 }] } },
      ...(budget
        ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, ...budget } }]
        : []),
    ];
  }).flat();
}

/** @throws Error if the command fails */
async function measure(workloads: number): Promise<{ seconds: number; cpuSeconds: number; mebibytes: number }> {
  writeFileSync(
    join(home, 'app.json'),
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: application(workloads) }),
  );
  const words = ['lab', 'run', 'own-service', '--simulate', '--set', 'manifests=app.json'];
  const startMs = performance.now();
  const cpuBefore = childrenCpuSeconds();
  const child = spawn(join(repository, 'wherry'), words, {
    cwd: home,
    env: { ...process.env, WHERRY_HOME: home },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  let kibibytes = 0;
  const sampler = setInterval(() => {
    kibibytes = Math.max(kibibytes, treeKibibytes(String(child.pid)));
  }, SAMPLE_MS);
  const [code] = await once(child, 'close').finally(() => clearInterval(sampler));
  if (code !== 0) {
    throw new Error(`own-service has ended with the code ${code}`);
  }
  const seconds = (performance.now() - startMs) / 1000;
  return { seconds, cpuSeconds: childrenCpuSeconds() - cpuBefore, mebibytes: kibibytes / 1024 };
}

/** Of all descendants that have ended: cutime and cstime in proc_pid_stat(5), which count hundredths of a second. */
function childrenCpuSeconds(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

function treeKibibytes(pid: string): number {
  try {
    const own = Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1] ?? 0);
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean);
    return children.reduce((sum, each) => sum + treeKibibytes(each), own);
  } catch (error) {
    // The process has just ended.
    if (error.code === 'ENOENT' || error.code === 'ESRCH') {
      return 0;
    }
    throw error;
  }
}
