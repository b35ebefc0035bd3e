import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Pod, resources, type Service } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { interleave, type Row } from '../figures.ts';
import { benchCluster, type Session, soon, withCluster } from './session.ts';
import { deployment } from './workload.ts';

const REPEATS = 5;
const REPLICAS = 6;
const NODE_PORT = 30_089;
const PORT = 8080;
const NAME = 'echo';
/** Interval between connections to the Service. One that reaches the dead node's pod fails after `ANSWER_MS_MAX`. */
const ASK_EVERY_MS = 10;
const ANSWER_MS_MAX = 300;

/** Minimal timeouts: a node counts as lost after 600 ms. They show the lower bound and do not suit a real cluster. */
const IMPATIENT = [
  '--kubelet-arg=node-lease-duration-seconds=1',
  '--kube-controller-manager-arg=node-monitor-period=100ms',
  '--kube-controller-manager-arg=node-monitor-grace-period=600ms',
  '--kube-apiserver-arg=default-unreachable-toleration-seconds=0',
];

/** A worker is killed as by a power cut; its node is restarted between repeats. */
export async function workerLoss(): Promise<readonly Row[]> {
  return [...(await measure('fast profile', [])), ...(await measure('shortest waits', IMPATIENT))];
}

function measure(timings: string, flags: readonly string[]): Promise<readonly Row[]> {
  const cluster = benchCluster('loss', { nodes: 3, flags: ['--runtime', 'docker', '--profile', 'fast', ...flags] });
  return withCluster(cluster, async (session) => {
    const askedNode = await start(session.client);
    const trafficMs: number[] = [];
    const series = await interleave(REPEATS, 'worker killed → its pods Running elsewhere, ms', async () => {
      const { elsewhereMs, lastFailureMs } = await lose(session, askedNode);
      trafficMs.push(lastFailureMs);
      return elsewhereMs;
    });
    return [
      {
        number: '23',
        what: `worker killed → its pods Running elsewhere, ${timings}`,
        unit: 'ms',
        ours: series.ours,
        goal: '≤ 3,000',
      },
      { number: '23', what: 'worker killed → last request that failed', unit: 'ms', ours: trafficMs, goal: '≤ 1,000' },
    ];
  });
}

interface Asked {
  readonly name: string;
  readonly address: string;
}

/** @returns the node that receives the requests and is never killed */
async function start(client: ApiClient): Promise<Asked> {
  // Without a probe, new pods would get requests before they listen, and the failures would be blamed on the dead node.
  const container = { readinessProbe: { httpGet: { path: '/healthz', port: PORT }, periodSeconds: 1 } };
  await client.create(
    resources.deployments,
    deployment({ name: NAME, image: 'wherry/echo:1', replicas: REPLICAS, container }),
  );
  const service: Service = {
    metadata: { name: NAME, namespace: 'default' },
    spec: { type: 'NodePort', selector: { app: NAME }, ports: [{ port: 80, targetPort: PORT, nodePort: NODE_PORT }] },
  };
  await client.create(resources.services, service);
  const { items } = await client.list(resources.nodes);
  const { metadata, status } = items[0] ?? {};
  const address = status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
  return { name: metadata?.name ?? '', address };
}

async function lose({ client, cluster }: Session, asked: Asked) {
  const before = await settled(client);
  const victim = before.map(({ spec }) => spec?.nodeName).find((node) => node !== undefined && node !== asked.name);
  if (victim === undefined) throw new Error('All pods are on the node that is asked');
  const failures = watchTraffic(asked.address);
  await sleep(500);
  const startMs = performance.now();
  const killed = cluster.wherryOk(['node', 'kill', victim]);
  await soonRunning(client, victim);
  const elsewhereMs = performance.now() - startMs;
  await killed;
  // Eviction is limited to one node per ten seconds, and late failures must be counted too.
  await sleep(8_000);
  const failedAtMs = failures.stop();
  await cluster.wherryOk(['node', 'start', victim]);
  return { elsewhereMs, lastFailureMs: Math.max(0, (failedAtMs.at(-1) ?? startMs) - startMs) };
}

async function soonRunning(client: ApiClient, lost: string): Promise<void> {
  for (;;) {
    const running = (await pods(client)).filter(
      ({ spec, status }) => spec?.nodeName !== lost && status?.phase === 'Running',
    );
    if (running.length >= REPLICAS) return;
    await sleep(20);
  }
}

async function settled(client: ApiClient): Promise<readonly Pod[]> {
  let found: readonly Pod[] = [];
  await soon(async () => {
    const { items: nodes } = await client.list(resources.nodes);
    const isReady = nodes.every(({ status }) =>
      status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'),
    );
    found = await pods(client);
    const running = found.filter(({ status }) => status?.phase === 'Running');
    if (!isReady || running.length !== REPLICAS || found.length !== REPLICAS) throw new Error('not settled');
  }, 120_000);
  // Lets proxies and endpoints catch up.
  await sleep(3_000);
  return found;
}

async function pods(client: ApiClient): Promise<readonly Pod[]> {
  const { items } = await client.list(resources.pods, { namespace: 'default', labelSelector: `app=${NAME}` });
  return items;
}

/** Opens connections at a fixed rate. `stop` returns the start times of those that failed. */
function watchTraffic(address: string): { readonly stop: () => readonly number[] } {
  const failedAtMs: number[] = [];
  const timer = setInterval(() => {
    const atMs = performance.now();
    const outgoing = request({ host: address, port: NODE_PORT, agent: false, timeout: ANSWER_MS_MAX }, (response) => {
      response.resume();
    });
    outgoing.on('timeout', () => outgoing.destroy(new Error('no answer')));
    outgoing.on('error', () => failedAtMs.push(atMs));
    outgoing.end();
  }, ASK_EVERY_MS);
  return {
    stop: () => {
      clearInterval(timer);
      return [...failedAtMs].sort((a, b) => a - b);
    },
  };
}
