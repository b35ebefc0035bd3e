import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { echoManifest } from '../docker/echo-app.ts';

const ASK_MS = 50;
/** Daemons that are killed and restarted, one per round. */
export const KILLED_DAEMONS = [
  'kubelet-node-1',
  'proxy-node-1',
  'scheduler-1',
  'kubelet-node-2',
  'controller-manager-1',
  'apiserver-1',
];

const workload = (namespace: string): string => `${echoManifest({ namespace, replicas: 3 })}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: ${namespace}}
data: {greeting: hello}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keeper, namespace: ${namespace}}
spec:
  serviceName: keeper
  replicas: 1
  selector: {matchLabels: {app: keeper}}
  template:
    metadata: {labels: {app: keeper}}
    spec:
      containers:
      - name: main
        image: wherry/echo:1
        volumeMounts: [{name: data, mountPath: /data}, {name: settings, mountPath: /settings}]
      volumes: [{name: settings, configMap: {name: settings}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once, namespace: ${namespace}}
spec:
  completions: 2
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "wherry/echo:1", command: [/bin/node, -e, "console.log('done')"]}]
`;

export interface Round {
  readonly requests: number;
  readonly failures: readonly string[];
}

/**
 * One lifecycle of an application: created, called, inspected, updated, scaled, disrupted, and deleted with its
 * dependents.
 */
export async function churn(cluster: Cluster, round: number): Promise<Round> {
  const namespace = `soak-${round}`;
  const inside = (...args: readonly string[]) => cluster.kubectlOk(['-n', namespace, ...args]);
  await cluster.apply(workload(namespace));
  await inside('rollout', 'status', 'deployment/echo', '--timeout=180s');
  await inside('rollout', 'status', 'statefulset/keeper', '--timeout=180s');
  const port = await inside('get', 'service', 'echo', '-o', 'jsonpath={.spec.ports[0].nodePort}');
  const node = await cluster.kubectlOk(['get', 'node', 'node-1', '-o', 'jsonpath={.status.addresses[0].address}']);
  const stop = new AbortController();
  const asked = ask(`http://${node}:${port}/`, stop.signal);

  await inside('set', 'image', 'deployment/echo', 'echo=wherry/echo:2');
  await inside('exec', 'keeper-0', '--', '/bin/node', '-e', "require('fs').writeFileSync('/data/round', 'x')");
  await inside('logs', 'deployment/echo', '--tail=5');
  await inside('rollout', 'status', 'deployment/echo', '--timeout=180s');
  await inside('scale', 'deployment/echo', '--replicas=1');
  await inside('wait', 'job/once', '--for=condition=Complete', '--timeout=180s');
  // Each is killed once, in the first rounds: a later restart would hide its leaks.
  const victim = KILLED_DAEMONS[round];
  if (victim !== undefined) {
    await cluster.wherryOk(['daemon', 'kill', victim]);
    await cluster.wherryOk(['up']);
  }
  await eventually('the API answers', () => inside('rollout', 'status', 'deployment/echo', '--timeout=30s'));

  stop.abort();
  const requests = await asked;
  await cluster.kubectlOk(['delete', 'namespace', namespace, '--wait=false']);
  await eventually(`${namespace} is gone`, async () => {
    const left = await cluster.kubectlOk([
      'get',
      'namespace',
      namespace,
      '--ignore-not-found',
      '-o',
      'jsonpath={.status}',
    ]);
    if (left !== '') {
      throw new Error(left);
    }
  });
  return requests;
}

async function ask(url: string, signal: AbortSignal): Promise<Round> {
  const failures: string[] = [];
  let requests = 0;
  for (; !signal.aborted; requests++) {
    try {
      const answer = await fetch(url, { signal: AbortSignal.timeout(5_000), headers: { connection: 'close' } });
      if (!answer.ok) {
        failures.push(`status ${answer.status}`);
      }
      await answer.text();
    } catch (error) {
      const { message, cause } = error as Error;
      failures.push(`${message} ${(cause as { code?: string } | undefined)?.code ?? ''}`.trim());
    }
    await sleep(ASK_MS);
  }
  return { requests, failures };
}
