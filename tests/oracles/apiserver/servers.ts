import { hash } from 'node:crypto';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';
import { freePorts } from '../../harness/store-processes.ts';
import type { Recording } from '../recording.ts';
import { ApiClient } from './api-client.ts';
import { startOfficialApiserver, stopOfficialApiserver, storingGates } from './official-apiserver.ts';

const [port = 0, officialPort = 0] = await freePorts(2);
/** Each checkout has a cluster of its own, so that several can run the oracle at once. */
const checkout = hash('sha256', repository).slice(0, 6);
const cluster = new Cluster({
  name: `oracle-${checkout}`,
  nodes: 0,
  port,
  flags: [
    '--kube-apiserver-arg=enable-admission-plugins=OwnerReferencesPermissionEnforcement',
    '--kube-apiserver-arg=runtime-config=api/all=true',
    `--kube-apiserver-arg=feature-gates=${storingGates}`,
    ...longTimers,
  ],
});
const home = cluster.path();
export const logFiles = { official: cluster.path('official.log'), wherry: cluster.path('logs/apiserver-1.jsonl') };

/** Clients of both servers, with the same credentials. */
export interface Servers {
  /** Absent where its answers come from the recording. */
  readonly official?: ApiClient;
  readonly wherry: ApiClient;
  readonly recording?: Recording;
}

export const clientsOf = (servers: Servers | undefined): readonly ApiClient[] =>
  [servers?.official, servers?.wherry].filter((client) => client !== undefined);

export function askOfficial<T>(
  { official, recording }: Servers,
  key: string,
  ask: (server: ApiClient) => Promise<T>,
): Promise<T> {
  return recording === undefined ? ask(official) : recording.answer(key, () => ask(official));
}

/**
 * Starts both servers on an empty store, in the place of those of an earlier run. Only they act on the objects.
 * @param program without it, only Wherry's starts
 */
export async function startServers(program: string | undefined, recording?: Recording): Promise<Servers> {
  await stopOfficialApiserver(home);
  await cluster.up();
  for (const daemon of ['scheduler-1', 'controller-manager-1']) {
    await cluster.wherryOk(['daemon', 'kill', daemon]);
  }
  const clientAt = (at: number) => new ApiClient(`https://127.0.0.1:${at}`, cluster.credentials());
  if (program !== undefined) {
    startOfficialApiserver({ program, port: officialPort, home });
  }
  const servers = {
    official: program === undefined ? undefined : clientAt(officialPort),
    wherry: clientAt(port),
    recording,
  };
  for (const server of clientsOf(servers)) {
    await eventually('ready', () => isReady(server));
  }
  return servers;
}

/** How to reach the servers after a run that keeps them. */
export function directions(): string {
  const kubectl = `kubectl --kubeconfig ${cluster.kubeconfig}`;
  return `Wherry:   ${kubectl}\nOfficial: ${kubectl} --server https://127.0.0.1:${officialPort}\n`;
}

export async function stopServers(): Promise<void> {
  await stopOfficialApiserver(home);
  await cluster.down();
}

async function isReady(server: ApiClient): Promise<void> {
  const { status, body } = await server.send({ method: 'GET', path: '/readyz' });
  if (status !== 200) {
    throw new Error(`${status} ${body}`);
  }
}
