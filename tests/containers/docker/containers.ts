// The containers of the shared cluster, past its kubelets, on either runtime.
import { globSync } from 'node:fs';
import type { Pod } from '@wherry/api';
import { succeed } from '../../harness/run.ts';
import { testRuntime } from '../../harness/test-runtime.ts';
import { cluster } from './shared-cluster.ts';

const onDocker = testRuntime === 'docker';
const socketsOf = (node = '*') => globSync(cluster.path('containerd', node, 'containerd.sock'));
const ctr = (socket: string, ...args: string[]) => succeed('ctr', ['-a', socket, '-n', 'k8s.io', ...args]);
const ctrFor = (pod: Pod | undefined, ...args: string[]) => ctr(socketsOf(pod?.spec?.nodeName)[0] ?? '', ...args);

export const containerId = (pod: Pod | undefined): string =>
  pod?.status?.containerStatuses?.[0]?.containerID?.replace(`${testRuntime}://`, '') ?? '';

/** The IDs of containers and sandboxes with all these labels, one a line. */
export async function labelled(labels: Readonly<Record<string, string>>): Promise<string> {
  const pairs = Object.entries(labels);
  if (onDocker) {
    return succeed('docker', ['ps', '-aq', ...pairs.map(([key, value]) => `--filter=label=${key}=${value}`)]);
  }
  const filter = pairs.map(([key, value]) => `labels."${key}"=="${value}"`).join();
  return (await Promise.all(socketsOf().map((socket) => ctr(socket, 'containers', 'list', '-q', filter)))).join('');
}

export const killContainer = (pod: Pod | undefined, id = containerId(pod)): Promise<string> =>
  onDocker ? succeed('docker', ['kill', id]) : ctrFor(pod, 'tasks', 'kill', '--signal=KILL', id);

export const execInContainer = (pod: Pod | undefined, ...command: string[]): Promise<string> =>
  onDocker
    ? succeed('docker', ['exec', containerId(pod), ...command])
    : ctrFor(pod, 'tasks', 'exec', '--exec-id=test', containerId(pod), ...command);

/** The UIDs of the pods in which a container of this name runs. */
export async function runningOnContainerd(namespace: string, container: string): Promise<readonly string[]> {
  const ids = (
    await labelled({ 'io.kubernetes.pod.namespace': namespace, 'io.kubernetes.container.name': container })
  ).split('\n');
  const uids = [];
  for (const socket of socketsOf()) {
    for (const [, id] of (await ctr(socket, 'tasks', 'list')).matchAll(/^(\w+) .* RUNNING/gm)) {
      if (ids.includes(id)) {
        uids.push(JSON.parse(await ctr(socket, 'containers', 'info', id)).Labels['io.kubernetes.pod.uid']);
      }
    }
  }
  return uids;
}
