import { mkdirSync, rmSync } from 'node:fs';
import { isConditionTrue, resources } from '@wherry/api';
import { type ApiClient, createClient } from '@wherry/client';
import Docker from 'dockerode';
import { startCluster } from '../../packages/cli/src/library/index.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';
import { bareStartMs } from './bare/bare-daemons.ts';
import { interleave, interleaveAll, printRows, type Row } from './figures.ts';
import { loadSleeper, sleeper } from './images.ts';
import { benchCluster, remove, soon, withCluster } from './session.ts';

const REPEATS = 5;
/** Runs that are not counted: they build the bundles and save their compiled code. */
const WARM_UPS = 3;

/** A program that does nothing but the request, over HTTPS with the client's certificate. */
const BARE_GET = `const { server, ...tls } = JSON.parse(process.env.CONNECTION);
require('node:https').get(server + '/api/v1/namespaces', { ...tls, agent: false }, (response) => response.pipe(process.stdout));`;

const parts = { pod: firstPod, library, get };

/** How long starts and commands take: `npm run bench -- start [pod] [library] [get]`. `pod` needs root and Docker. */
export async function run(wanted: readonly string[]): Promise<void> {
  const unknown = wanted.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) {
    throw new Error(`Unknown part "${unknown}": there are ${Object.keys(parts).join(', ')}`);
  }
  const rows: Row[] = [];
  for (const [name, measure] of Object.entries(parts)) {
    if (wanted.length === 0 || wanted.includes(name)) {
      rows.push(...(await measure()));
    }
  }
  printRows(rows);
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

async function warmedUp(measure: () => Promise<number>): Promise<() => Promise<number>> {
  for (let count = 0; count < WARM_UPS; count++) {
    await measure();
  }
  return measure;
}

async function firstPod(): Promise<readonly Row[]> {
  // The engine is started from a home of its own, because each run removes that of its cluster.
  const engine = benchCluster('engine');
  try {
    await engine.wherryOk(['engine', 'start', '--yes']);
    return await firstPodOnRunningEngine();
  } finally {
    await remove(engine);
  }
}

async function firstPodOnRunningEngine(): Promise<readonly Row[]> {
  const cluster = benchCluster('first-pod');
  await loadSleeper(new Docker());
  await cluster.down();
  const ours = async (): Promise<number> => {
    mkdirSync(cluster.home, { recursive: true });
    try {
      return await timed(async () => {
        await cluster.wherryOk(['up', '--nodes', '1', '--runtime', 'docker']);
        const client = createClient(cluster.credentials());
        await runPod(client).finally(() => client.close());
      });
    } finally {
      await cluster.down();
      rmSync(cluster.home, { recursive: true, force: true });
    }
  };
  const series = await interleave(REPEATS, 'no cluster → Ready pod, ms', await warmedUp(ours), threeContainers);
  const peer = { name: 'three `docker run`', series: series.theirs };
  return [{ what: '`wherry up --nodes 1`, then a Ready pod', unit: 'ms', ours: series.ours, peer, goal: '≤ 2.5 ×' }];
}

async function runPod(client: ApiClient): Promise<void> {
  const metadata = { name: 'first', namespace: 'default' };
  const spec = { containers: [{ name: 'main', ...sleeper, imagePullPolicy: 'Never' }] };
  // Admission refuses it until the default ServiceAccount exists.
  await soon(() => client.create(resources.pods, { metadata, spec }));
  for await (const { object } of client.watch(resources.pods, { namespace: metadata.namespace })) {
    if (isConditionTrue(object.status?.conditions, 'Ready')) {
      return;
    }
  }
  throw new Error('The watch ended');
}

/** As many containers as a node with one pod has: the node's anchor, the sandbox and the pod's own. */
async function threeContainers(): Promise<number> {
  const ids: string[] = [];
  try {
    return await timed(async () => {
      while (ids.length < 3) {
        ids.push((await succeed('docker', ['run', '-d', sleeper.image, ...sleeper.command])).trim());
      }
    });
  } finally {
    if (ids.length > 0) {
      await succeed('docker', ['rm', '--force', ...ids]);
    }
  }
}

async function library(): Promise<readonly Row[]> {
  const home = testFolder('bench-library');
  process.env.WHERRY_HOME = home;
  const ours = async (): Promise<number> => {
    const starting = performance.now();
    const cluster = await startCluster();
    const tookMs = performance.now() - starting;
    await cluster.stop();
    return tookMs;
  };
  try {
    const series = await interleave(REPEATS, 'startCluster(), ms', await warmedUp(ours), await warmedUp(bareStartMs));
    const peer = { name: 'four bare daemons', series: series.theirs };
    return [{ what: '`startCluster()`', unit: 'ms', ours: series.ours, peer, goal: '≤ 1,000' }];
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

function get(): Promise<readonly Row[]> {
  return withCluster(benchCluster('get', { nodes: 0 }), async ({ cluster }) => {
    const args = ['get', 'namespaces'];
    const environment = { CONNECTION: JSON.stringify(cluster.credentials()) };
    const { ours, kubectl, bare } = await interleaveAll(3 * REPEATS, 'get, ms', {
      ours: await warmedUp(() => timed(() => cluster.wherryOk(args))),
      kubectl: await warmedUp(() => timed(() => cluster.kubectlOk(args))),
      bare: () => timed(() => succeed(process.execPath, ['-e', BARE_GET], { environment })),
    });
    const row = { what: '`wherry get namespaces`', unit: 'ms', ours };
    return [
      { ...row, peer: { name: 'kubectl', series: kubectl }, goal: '≤ 1.3 ×' },
      { ...row, peer: { name: 'one request of bare Node.js', series: bare }, goal: '' },
    ];
  });
}
