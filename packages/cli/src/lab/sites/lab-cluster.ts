import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { readConnection } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import { nodeMachine } from '@wherry/kubectl';
import type { DaemonState, LabCluster, Member } from '@wherry/lab';
import { commandLineFile } from '../../bundles/programs.ts';
import type { Context } from '../../context/context.ts';
import { EXPERIMENT_STEP } from '../../context/experiment-step.ts';
import { daemonStatuses, requestProbe, SAMPLE_TIMEOUT_MS } from '../../daemons/health.ts';
import { findDaemon, type ObservedDaemon, observeDaemons } from '../../daemons/records.ts';
import { groupOf } from '../../daemons/start.ts';
import { killDaemon } from '../../daemons/stop.ts';
import { dockerAt } from '../../engine/docker.ts';
import { dockerHost } from '../../engine/provider.ts';
import { signalProcess } from '../../host/process-identity.ts';
import { memoryBytesOf } from '../../host/process-memory.ts';
import { restartDaemon } from '../../lifecycle/restart-daemon.ts';
import { diagnoseDaemon, isStoreAlarm } from '../../lifecycle/wait.ts';
import { CLUSTER_LABEL } from '../../nodes/network.ts';
import { plugNode } from '../../nodes/node-link.ts';
import { select } from '../../operations/daemon.ts';
import { killNode, startNode } from '../../operations/node.ts';
import { readHostInfo } from '../../specs/host-info.ts';
import { knownSpecs } from '../../specs/joined-node.ts';
import { storeName } from '../../specs/server-specs.ts';
import { nodeNetwork } from '../../state/config.ts';
import type { ClusterLayout } from '../../state/layout.ts';
import { withLock } from '../../state/lock.ts';
import { requireConfig, writeConfig } from '../../state/stored-config.ts';
import { fetchHashes } from '../../store/hashes.ts';
import { storedHistory, storedObjects } from '../../store/stored-objects.ts';

/** Only the end of a command's output is kept. */
const OUTPUT_CHARACTERS_MAX = 10_000;
const METRICS_TIMEOUT_MS = 10_000;

/** Implements the lab's `LabCluster` for a cluster on this machine. */
export function labCluster(context: Context, layout: ClusterLayout): LabCluster {
  const { name } = layout;
  // The lab prints its own progress.
  const quiet: Context = { ...context, terminal: { ...context.terminal, out: () => undefined } };
  const signal = async (member: string, signal: NodeJS.Signals) => {
    const daemon = findDaemon(layout, member);
    if (daemon !== undefined) signalProcess(daemon.record.process, signal);
  };
  return {
    name,
    folder: layout.folder,
    members: () => members(context, layout),
    daemons: () => observeDaemons(layout).map(stateOfDaemon),
    async isStarting(member) {
      const daemon = findDaemon(layout, member);
      const problem = daemon?.state === 'running' ? await diagnoseDaemon(layout, daemon) : undefined;
      return problem !== undefined && !isStoreAlarm(problem);
    },
    async kill(member) {
      const daemon = findDaemon(layout, member);
      if (daemon !== undefined) await killDaemon(context, daemon);
    },
    readdress: (member) => withLock(layout, context.pid, () => readdress(layout, member)),
    pause: (member) => signal(member, 'SIGSTOP'),
    resume: (member) => signal(member, 'SIGCONT'),
    async start(member) {
      const spec = select(knownSpecs(layout, readHostInfo(context)), member, layout);
      await withLock(layout, context.pid, () => restartDaemon(context, layout, spec));
    },
    killNode: (node) => killNode(quiet, name, node),
    startNode: (node) => startNode(context, name, node),
    plug: (node, connected) => plugNode(context, name, node, connected),
    command: (words) =>
      runWherry(context, words, {
        ...EXPERIMENT_STEP,
        WHERRY_HOME: dirname(layout.folder),
        WHERRY_CLUSTER: name,
        KUBECONFIG: layout.kubeconfig,
      }),
    readSource: (source, recursive) => nodeMachine.readSource(source, recursive, context.environment),
    connection: async () => readConnection(layout.kubeconfig),
    async metrics(member) {
      const probe = findDaemon(layout, member)?.record.spec.probe;
      const response = probe && (await requestProbe(probe, '/metrics', METRICS_TIMEOUT_MS));
      if (response?.status !== 200) throw new Error(response ? `status ${response.status}` : 'no answer');
      return response.body;
    },
    storeHashes: async () => (await fetchHashes(context, { name })).filter((result) => 'hash' in result),
    storedObjects: (path) => storedObjects(context, layout, path),
    storedHistory: (prefixes, afterRevision) => storedHistory(context, layout, prefixes, afterRevision),
    containers: () =>
      nodeNetwork(requireConfig(layout)) && requireConfig(layout).runtime === 'docker'
        ? { docker: dockerAt(dockerHost(context)), label: `${CLUSTER_LABEL}=${name}` }
        : undefined,
    logs: async () => listLogs(layout),
  };
}

async function readdress(layout: ClusterLayout, member: string): Promise<void> {
  const config = requireConfig(layout);
  const peer = await freePort();
  const stores = config.ports.stores.map((ports, index) => (storeName(index) === member ? { ...ports, peer } : ports));
  await writeConfig(layout, { ...config, ports: { ...config.ports, stores } });
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}

const logName = /^(.+?)(\.jsonl|\.audit\.log)$/;

/** The logs of all daemons, including the API servers' audit logs. */
export function listLogs(layout: ClusterLayout): readonly { readonly member: string; readonly path: string }[] {
  return readdirSync(layout.logs).flatMap((file) => {
    const member = logName.exec(file)?.[1];
    return member === undefined ? [] : [{ member, path: join(layout.logs, file) }];
  });
}

/** @param environment selects the cluster */
export async function runWherry(
  context: Context,
  words: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): Promise<{ readonly code: number; readonly output: string }> {
  const { signal } = context;
  signal.throwIfAborted();
  const child = spawn(context.node, [commandLineFile(context.root), ...words], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...context.environment, WHERRY_HOME: context.home, ...environment },
  });
  const interrupt = () => child.kill();
  signal.addEventListener('abort', interrupt);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-OUTPUT_CHARACTERS_MAX);
    });
  }
  // An interrupted command must have ended before the run cleans up after it.
  const [code] = await once(child, 'close').finally(() => signal.removeEventListener('abort', interrupt));
  signal.throwIfAborted();
  return { code: (code as number | null) ?? 1, output };
}

async function members(context: Context, layout: ClusterLayout): Promise<readonly Member[]> {
  const observed = observeDaemons(layout);
  const statuses = await daemonStatuses(observed, SAMPLE_TIMEOUT_MS);
  return observed.map((daemon, index) => ({
    ...stateOfDaemon(daemon),
    ...withoutUndefined({
      node: daemon.record.spec.node,
      restarts: statuses[index]?.restarts,
      backingOff: statuses[index]?.backingOff,
      group: groupOf(context, daemon.record.spec),
      hollowNodes: daemon.record.spec.kind === 'hollow-nodes' ? requireConfig(layout).hollowNodes : undefined,
    }),
    addresses: daemon.record.spec.addresses,
    leader: statuses[index]?.leader === true,
  }));
}

function stateOfDaemon({ record, state }: ObservedDaemon): DaemonState {
  const memoryBytes = state === 'gone' ? undefined : memoryBytesOf(record.process.pid);
  return { name: record.spec.name, kind: record.spec.kind, state, ...withoutUndefined({ memoryBytes }) };
}
