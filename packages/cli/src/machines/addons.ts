// The add-ons of a cluster of machines, from the host: `up --addons`, and what `up` and `doctor` say about them.
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { waitLimitMs } from '@wherry/clusters/home';
import { formatDuration } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { METRICS_API_NAME } from '@wherry/presets/addons';
import { type Check, ok, skip, warn } from '../checks/check.ts';
import { ADDONS_FOLDER, optionalAddons, POLICY_MANIFEST } from './installer/addon-manifests.ts';
import { ADMIN_KUBECONFIG } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { waitForApiOn } from './wait.ts';

const NAMESPACE = 'kube-system';
const READY_MS_MAX = 360_000;
const AS_ADMIN = `--kubeconfig=${ADMIN_KUBECONFIG}`;

/**
 * Applies a control plane's manifests as they are, and waits for the pods if there is a pod network.
 * @throws Failure if the machine lacks them
 */
export async function applyAddons(cluster: MachineCluster, progress: Progress): Promise<void> {
  const machine = await findInstalledControlPlane(cluster);
  if (machine === undefined) {
    progress.note(`the add-ons need a cluster: after "kubeadm init", run ${cluster.quote('up --addons')}`);
    return;
  }
  if (!(await exists(machine, ADDONS_FOLDER))) {
    throw new Failure(
      `Cannot apply the add-ons: ${machine.name} has no ${ADDONS_FOLDER}. Use another --name, or start over with ${cluster.quote('down --delete')}`,
    );
  }
  const hasNetwork = cluster.record.cni !== 'none';
  const apply = async (): Promise<void> => {
    await waitForApiOn(cluster, machine, progress);
    await machine.run(['kubectl', 'apply', AS_ADMIN, `--filename=${ADDONS_FOLDER}`]);
    if (!hasNetwork) {
      return;
    }
    const timeout = formatDuration(waitLimitMs(cluster.context, READY_MS_MAX));
    const objects = ['deployment/ingress', `apiservice/${METRICS_API_NAME}`];
    await machine.run([
      'kubectl',
      'wait',
      AS_ADMIN,
      `--namespace=${NAMESPACE}`,
      '--for=condition=Available',
      `--timeout=${timeout}`,
      ...objects,
    ]);
  };
  const state = hasNetwork ? 'are applied' : 'are applied, and start once there is a pod network';
  await progress.step('applying the add-ons', apply, () => `the add-ons of ${ADDONS_FOLDER} ${state}`);
}

async function findInstalledControlPlane({ controlPlanes }: MachineCluster): Promise<Machine | undefined> {
  for (const machine of controlPlanes) {
    if (await exists(machine, ADMIN_KUBECONFIG)) {
      return machine;
    }
  }
  return undefined;
}

const exists = async (machine: Machine, path: string): Promise<boolean> =>
  (await machine.exec(['test', '-e', path])).code === 0;

/** Tells for each Deployment and DaemonSet of kube-system whether it has pods and all of them are ready. */
export type Workloads = ReadonlyMap<string, boolean>;

export async function readWorkloads(client: ApiClient, signal: AbortSignal): Promise<Workloads> {
  const options = { namespace: NAMESPACE, signal };
  const deployments = await client.list(resources.deployments, options);
  const daemonSets = await client.list(resources.daemonsets, options);
  const isComplete = (ready = 0, wanted = 0): boolean => wanted > 0 && ready >= wanted;
  const workloads = new Map<string, boolean>();
  for (const { metadata, spec, status } of deployments.items) {
    workloads.set(metadata.name, isComplete(status?.readyReplicas, spec?.replicas));
  }
  for (const { metadata, status } of daemonSets.items) {
    workloads.set(metadata.name, isComplete(status?.numberReady, status?.desiredNumberScheduled));
  }
  return workloads;
}

type Described = Pick<MachineCluster, 'quote'> & { readonly record: Pick<MachineCluster['record'], 'cni'> };

/** @returns undefined if all add-ons are there */
export function describeAbsentAddons(cluster: Described, workloads: Workloads): string | undefined {
  const absent = optionalAddons.filter((name) => !workloads.has(name));
  if (absent.length === 0) {
    return undefined;
  }
  return `${cluster.quote('up --addons')} applies what is absent: ${absent.map((name) => titles[name]).join(', ')}`;
}

const titles = {
  ingress: 'the ingress controller',
  'local-path': 'the StorageClass',
  'metrics-server': 'the metrics-server',
} as const;

const POD_CURE = `describe the pods in the namespace ${NAMESPACE}, and read their logs`;

export function checkAddons(cluster: Described, workloads: Workloads): Check {
  const unready = optionalAddons.filter((name) => workloads.get(name) === false);
  if (unready.length > 0) {
    return warn('add-ons', `not ready: ${unready.join(', ')}`, POD_CURE);
  }
  const absent = describeAbsentAddons(cluster, workloads);
  return absent === undefined ? ok('add-ons', `${optionalAddons.join(', ')} are ready`) : skip('add-ons', absent);
}

export function checkPolicies({ record }: Described, workloads: Workloads): Check {
  if (record.cni === 'none') {
    return skip('policies', 'with --cni none, your network add-on enforces NetworkPolicies');
  }
  const isReady = workloads.get('network-policy');
  if (isReady === undefined) {
    const cure = `on a control plane, run "kubectl apply -f ${POLICY_MANIFEST}"`;
    return warn('policies', 'NetworkPolicies have no effect without the DaemonSet network-policy', cure);
  }
  if (!isReady) {
    return warn('policies', 'the DaemonSet network-policy is not ready on every node', POD_CURE);
  }
  return ok('policies', 'the DaemonSet network-policy is ready on every node');
}
