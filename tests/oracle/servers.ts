import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from '../harness/cluster.ts';
import { eventually } from '../harness/eventually.ts';
import { longTimers } from '../harness/long-timers.ts';
import { ApiClient } from './api-client.ts';
import { startOfficialApiserver, stopOfficialApiserver } from './official-apiserver.ts';

const port = 17583;
const officialPort = 17584;
const cluster = new Cluster({ name: 'oracle', nodes: 0, port });
const home = join(cluster.home, cluster.name);

/** Clients of both servers, with the same credentials. */
export interface Servers {
  readonly official: ApiClient;
  readonly wherry: ApiClient;
}

/** Starts the servers that are not running, from the current code. Only the two API servers act on the objects. */
export async function startServers(program: string): Promise<Servers> {
  mkdirSync(cluster.home, { recursive: true });
  const plugins = '--kube-apiserver-arg=enable-admission-plugins=OwnerReferencesPermissionEnforcement';
  await cluster.wherryOk(['up', '--nodes', '0', '--port', String(port), plugins, ...longTimers], {
    timeoutMs: 300_000,
  });
  for (const daemon of ['scheduler-1', 'controller-manager-1']) await cluster.wherryOk(['daemon', 'kill', daemon]);
  await startOfficialApiserver({ program, port: officialPort, home });
  const credentials = cluster.credentials();
  const servers = {
    official: new ApiClient(`https://127.0.0.1:${officialPort}`, credentials),
    wherry: new ApiClient(`https://127.0.0.1:${port}`, credentials),
  };
  for (const server of Object.values(servers)) await eventually('ready', () => isReady(server));
  return servers;
}

export async function stopServers(): Promise<void> {
  await stopOfficialApiserver(home);
  await cluster.down();
}

async function isReady(server: ApiClient): Promise<void> {
  const { status, body } = await server.send({ method: 'GET', path: '/readyz' });
  if (status !== 200) throw new Error(`${status} ${body}`);
}
