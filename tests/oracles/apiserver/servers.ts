import { hash } from 'node:crypto';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { ApiClient } from './api-client.ts';
import { startOfficialApiserver, stopOfficialApiserver, storingGates } from './official-apiserver.ts';

const [port = 0, officialPort = 0] = await freePorts(2);
/** Each checkout has a cluster of its own, so that several can run the oracle at once. */
const checkout = hash('sha256', repository).slice(0, 6);
/** The official server is too old for these. */
const newerVersions = ['certificates.k8s.io/v1beta1/podcertificaterequests', 'storagemigration.k8s.io/v1beta1'];
const cluster = new Cluster({
  name: `oracle-${checkout}`,
  nodes: 0,
  port,
  flags: [
    '--kube-apiserver-arg=enable-admission-plugins=OwnerReferencesPermissionEnforcement',
    `--kube-apiserver-arg=runtime-config=api/all=true,${newerVersions.map((version) => `${version}=false`).join(',')}`,
    `--kube-apiserver-arg=feature-gates=${storingGates}`,
    ...longTimers,
  ],
});
const home = cluster.path();
export const logFiles = { official: cluster.path('official.log'), wherry: cluster.path('logs/apiserver-1.jsonl') };

/** Clients of both servers, with the same credentials. */
export interface Servers {
  readonly official: ApiClient;
  readonly wherry: ApiClient;
}

/** Starts both servers on an empty store, in the place of those of an earlier run. Only they act on the objects. */
export async function startServers(program: string): Promise<Servers> {
  await stopOfficialApiserver(home);
  await cluster.up();
  for (const daemon of ['scheduler-1', 'controller-manager-1']) await cluster.wherryOk(['daemon', 'kill', daemon]);
  startOfficialApiserver({ program, port: officialPort, home });
  const credentials = cluster.credentials();
  const servers = {
    official: new ApiClient(`https://127.0.0.1:${officialPort}`, credentials),
    wherry: new ApiClient(`https://127.0.0.1:${port}`, credentials),
  };
  for (const server of Object.values(servers)) await eventually('ready', () => isReady(server));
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
  if (status !== 200) throw new Error(`${status} ${body}`);
}
