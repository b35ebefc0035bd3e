// The application of every drill's cluster: two pods behind a Service, and data that a repair must not lose.
import { type Job, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { sha256 } from '@wherry/formats';
import type { MachineCluster } from '../machines/machine-cluster.ts';
import { runStep } from './scripts.ts';

export const SHOP = 'shop';
export const SHOP_REPLICAS = 2;

const IMAGE = 'wherry/echo:1';
/** The Job of a check that was killed ends by itself after this long, and is deleted after as long again. */
const JOB_SECONDS_MAX = 900;

const MANIFEST = `
apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: Namespace, metadata: { name: ${SHOP} } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: prices }, data: { tea: '3.20', coffee: '4.10' } }
  - { apiVersion: v1, kind: Secret, metadata: { name: payments }, stringData: { account: example } }
  - apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: ${SHOP_REPLICAS}
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { terminationGracePeriodSeconds: 1, containers: [{ name: web, image: '${IMAGE}' }] }`;

export function installShop(cluster: MachineCluster): Promise<void> {
  const run = `kubectl -n ${SHOP} apply --validate=false -f - <<'END'${MANIFEST}\nEND`;
  return runStep(cluster, { run, at: ['control-plane-1'], repeats: true });
}

/** Waits, after a boot, until every machine reaches the shop by its name. */
export function waitForShop(cluster: MachineCluster): Promise<void> {
  const run = `address=$(timeout 1 nslookup -type=a web.${SHOP}.svc.cluster.local 10.96.0.10 | awk '/^Address: / { print $2 }')
    curl -fsS --noproxy '*' -m 1 "http://$address"`;
  return runStep(cluster, { run, at: cluster.machines.map(({ name }) => name), repeats: true });
}

/** A hash of the UID and the data of each ConfigMap and Secret, by kind and name. */
export type Fingerprints = Readonly<Record<string, string>>;

export async function readFingerprints(client: ApiClient, signal: AbortSignal): Promise<Fingerprints> {
  const scope = { namespace: SHOP, fieldSelector: 'metadata.name!=kube-root-ca.crt', signal };
  const lists = {
    configmap: await client.list(resources.configmaps, scope),
    secret: await client.list(resources.secrets, scope),
  };
  const fingerprints: Record<string, string> = {};
  for (const [kind, { items }] of Object.entries(lists)) {
    for (const { metadata, data = {} } of items) {
      const content = JSON.stringify([metadata.uid, Object.entries(data).sort()]);
      fingerprints[`${kind}/${metadata.name}`] = sha256(content).toString('hex');
    }
  }
  return fingerprints;
}

/**
 * The Job succeeds only if controllers, scheduler, kubelet, runtime, pod network, DNS and proxy all work for that node.
 */
export function requestJob(name: string, node: string): Job {
  const script = `until busybox timeout 3 wget -qO- http://web.${SHOP}.svc.cluster.local; do busybox sleep 1; done`;
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace: SHOP },
    spec: {
      activeDeadlineSeconds: JOB_SECONDS_MAX,
      ttlSecondsAfterFinished: JOB_SECONDS_MAX,
      template: {
        spec: {
          restartPolicy: 'OnFailure',
          terminationGracePeriodSeconds: 1,
          nodeSelector: { 'kubernetes.io/hostname': node },
          tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
          containers: [{ name: 'request', image: IMAGE, command: ['sh', '-c', script] }],
        },
      },
    },
  };
}
