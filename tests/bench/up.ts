import { spawn } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isConditionTrue, resources } from '@wherry/api';
import { createClient, readBody } from '@wherry/client';
import { loopbackCertificates } from '@wherry/pki';
import Docker from 'dockerode';
import { killChild } from '../harness/child-process.ts';
import type { Cluster } from '../harness/cluster.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { freePorts } from '../harness/store-processes.ts';
import { testFolder } from '../harness/test-folder.ts';
import { printRows, type Row } from './figures.ts';
import { loadSleeper, sleeper } from './images.ts';
import { benchCluster, remove, soon } from './session.ts';

const REPEATS = 5;

/** Milliseconds, by what was measured. */
type Times = Record<string, number>;

const parts = { pods, tests };

/**
 * `npm run bench -- up [pods] [tests]`: the ways to start a cluster, in turns with the checkout that
 * `WHERRY_BENCH_CHECKOUT` names. `pods` needs root and Docker.
 */
export async function run(wanted: readonly string[]): Promise<void> {
  const other = process.env.WHERRY_BENCH_CHECKOUT;
  const unknown = wanted.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) {
    throw new Error(`Unknown part "${unknown}": there are ${Object.keys(parts).join(', ')}`);
  }
  if (other === undefined) {
    throw new Error('Set WHERRY_BENCH_CHECKOUT to the checkout of an earlier release');
  }
  const rows: Row[] = [];
  for (const [name, measure] of Object.entries(parts)) {
    if (wanted.length > 0 && !wanted.includes(name)) {
      continue;
    }
    const ours: Times[] = [];
    const theirs: Times[] = [];
    // The first turn builds the bundles, and is not counted.
    for (let turn = 0; turn <= REPEATS; turn++) {
      ours.push(await measure(repository));
      theirs.push(await measure(other));
      process.stderr.write(`  ${name} ${turn}/${REPEATS}\n`);
    }
    for (const what of Object.keys(ours[0])) {
      const series = (turns: readonly Times[]) => turns.slice(1).map((times) => times[what]);
      const goal = what.startsWith(' ') ? '' : '≤ 1.1 ×';
      rows.push({ what, unit: 'ms', ours: series(ours), peer: { name: 'other', series: series(theirs) }, goal });
    }
  }
  printRows(rows);
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

async function pods(checkout: string): Promise<Times> {
  const cluster = benchCluster('up', { checkout });
  const times: Times = {};
  const measure = async (what: string, flags: readonly string[]): Promise<void> => {
    const upMs = await timed(() => cluster.wherryOk(['up', '--nodes', '1', '--runtime', 'docker', ...flags]));
    const { boundMs, readyMs } = await deploy(cluster, `web-${Object.keys(times).length}`);
    times[`${what}, until a new pod is bound`] = upMs + boundMs;
    times[`  ${what}: from then until it is Ready`] = readyMs - boundMs;
  };
  try {
    mkdirSync(cluster.home, { recursive: true });
    await cluster.down();
    await loadSleeper(new Docker());
    await measure('no cluster', []);
    await measure('a flag of the manager', ['--kube-controller-manager-arg', 'v=3']);
    await measure('a flag of the API server', ['--kube-apiserver-arg', 'v=3']);
    await cluster.wherryOk(['down']);
    await measure('a stopped cluster', []);
    return times;
  } finally {
    await remove(cluster);
  }
}

/** A Deployment needs the manager, the scheduler and the kubelet. */
async function deploy(cluster: Cluster, name: string): Promise<{ boundMs: number; readyMs: number }> {
  const client = createClient(cluster.credentials());
  const labels = { app: name };
  const containers = [{ name: 'main', ...sleeper, imagePullPolicy: 'Never' }];
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
  const startMs = performance.now();
  let boundMs: number | undefined;
  try {
    await client.create(resources.deployments, { metadata: { name, namespace: 'default' }, spec });
    for await (const { object } of client.watch(resources.pods, { labelSelector: `app=${name}` })) {
      const nowMs = performance.now() - startMs;
      if (object.spec?.nodeName) {
        boundMs ??= nowMs;
      }
      if (isConditionTrue(object.status?.conditions, 'Ready')) {
        return { boundMs: boundMs ?? nowMs, readyMs: nowMs };
      }
    }
    throw new Error('The watch ended');
  } finally {
    await client.close();
  }
}

async function tests(checkout: string): Promise<Times> {
  const home = testFolder('bench-up-tests');
  process.env.WHERRY_HOME = home;
  try {
    mkdirSync(home, { recursive: true });
    const { startCluster } = await import(join(checkout, 'packages/cli/src/library/index.ts'));
    const startMs = performance.now();
    const cluster = await startCluster();
    const libraryMs = performance.now() - startMs;
    await cluster.stop();
    return {
      '`startCluster()`': libraryMs,
      '`with-cluster -- true`': await timed(() => succeed(join(checkout, 'wherry'), ['with-cluster', '--', 'true'])),
      "envtest's start": await envtestMs(checkout, home),
    };
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

/** As controller-runtime: it starts etcd, waits for /health, starts the API server, and waits for /healthz. */
async function envtestMs(checkout: string, folder: string): Promise<number> {
  const assets = (await succeed(join(checkout, 'wherry'), ['envtest', '--bin-dir', folder])).trim();
  const { ca, server, admin } = loopbackCertificates(Date.now());
  const files = { 'apiserver.crt': server.cert, 'apiserver.key': server.key, 'ca.crt': ca };
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(folder, name), text);
  }
  const [etcd, peer, api] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const client = createClient({ server: `https://${api}`, ca, ...admin });
  const children = [];
  const start = (program: string, flags: string): void => {
    children.push(spawn(join(assets, program), flags.split(/\s+/), { cwd: folder, stdio: 'ignore' }));
  };
  try {
    return await timed(async () => {
      start(
        'etcd',
        `--data-dir=data --advertise-client-urls=http://${etcd} --listen-client-urls=http://${etcd}
        --listen-peer-urls=http://${peer} --unsafe-no-fsync=true`,
      );
      await soon(async () => {
        if (!(await fetch(`http://${etcd}/health`)).ok) {
          throw new Error('etcd is not healthy');
        }
      });
      start(
        'kube-apiserver',
        `--etcd-servers=http://${etcd} --bind-address=127.0.0.1 --secure-port=${api.split(':')[1]} --cert-dir=${folder}
        --client-ca-file=ca.crt --authorization-mode=RBAC --service-account-issuer=https://${api}
        --service-account-key-file=apiserver.crt --service-account-signing-key-file=apiserver.key
        --service-cluster-ip-range=10.0.0.0/24 --disable-admission-plugins=ServiceAccount`,
      );
      await soon(() => client.raw({ method: 'GET', path: '/healthz', whole: true }).then(readBody));
    });
  } finally {
    await client.close();
    for (const child of children) {
      await killChild(child);
    }
  }
}
