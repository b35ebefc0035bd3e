import { type Node, resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import { waitLimitMs } from '@wherry/clusters/home';
import { formatDuration } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { problemsOf } from '../kubeadm/observe.ts';
import { releaseLease } from '../lifecycle/leaders.ts';
import { notReadyReason, withAdminClient } from '../lifecycle/wait.ts';
import { ADMIN_KUBECONFIG } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { observeMachine } from './observe.ts';

/** A little more than the longest back-off of a container. */
const WAIT_MS_MAX = 360_000;
const ATTEMPT_MS_MAX = 15_000;
const CONSOLE_LINES = 8;
const POLL_MS = 200;

/**
 * Polls until nothing is in the way. An error is such an obstacle, since the servers may still be starting.
 * @throws Failure with the last obstacle, when the time is over
 */
async function waitFor(
  { context }: MachineCluster,
  progress: Progress,
  findObstacle: (signal: AbortSignal) => Promise<string | undefined>,
): Promise<void> {
  const { clock, signal } = context;
  const limitMs = waitLimitMs(context, WAIT_MS_MAX);
  const deadlineMs = clock.monotonicMs() + limitMs;
  for (;;) {
    const obstacle = await withTimeout(clock, ATTEMPT_MS_MAX, (timeout) =>
      findObstacle(AbortSignal.any([signal, timeout])),
    ).catch(describeError);
    if (obstacle === undefined) {
      return;
    }
    if (clock.monotonicMs() > deadlineMs) {
      throw new Failure(`After ${formatDuration(limitMs)}, ${obstacle}`);
    }
    progress.detail(obstacle.replace(/\s+/g, ' ').slice(0, 70));
    await clock.sleep(POLL_MS, signal);
  }
}

const BOOT_SCRIPT = `
until [ -S /run/dbus/system_bus_socket ]; do sleep 0.1; done
systemctl is-system-running --wait`;

/**
 * Waits until systemd has started every unit. One that has failed is for the user to find.
 * @throws Failure with the end of the machine's console
 */
export async function waitForBoot({ context }: MachineCluster, machine: Machine): Promise<void> {
  const state = await withTimeout(context.clock, waitLimitMs(context, WAIT_MS_MAX), async (signal) => {
    const { stdout, stderr } = await machine.exec(['sh', '-c', BOOT_SCRIPT], { signal });
    return (stdout || stderr).trim();
  }).catch(describeError);
  context.signal.throwIfAborted();
  if (state === 'running' || state === 'degraded') {
    return;
  }
  const text = await machine.console(CONSOLE_LINES);
  throw new Failure(`${machine.name} did not boot (${state || 'its container ended'}). Its console says:\n${text}`);
}

export function waitForApiOn(cluster: MachineCluster, machine: Machine, progress: Progress): Promise<void> {
  return waitFor(cluster, progress, async (signal) => {
    await machine.run(['kubectl', 'get', '--raw=/readyz', `--kubeconfig=${ADMIN_KUBECONFIG}`], { signal });
    return undefined;
  });
}

/**
 * Waits until a scheduler and a manager lead, every Node is Ready, every program is healthy and DNS answers. Without a pod network, the Nodes need only
 * be registered.
 */
export async function waitForCluster(cluster: MachineCluster, progress: Progress): Promise<void> {
  const hasNetwork = cluster.record.cni !== 'none';
  await withAdminClient(cluster.layout, async (client) => {
    for (const name of LEADERS_LEASES) {
      await waitFor(cluster, progress, (signal) => leaderObstacle(cluster, client, name, signal));
    }
    for (const machine of cluster.machines) {
      const bootId = (await machine.run(['cat', '/proc/sys/kernel/random/boot_id'])).trim();
      await waitFor(cluster, progress, async (signal) =>
        nodeObstacle(await client.get(resources.nodes, machine.name, { signal }), bootId, hasNetwork),
      );
    }
  });
  for (const machine of cluster.machines) {
    await waitFor(cluster, progress, async () => problemsOf(await observeMachine(cluster, machine))[0]);
  }
  if (!hasNetwork) {
    return;
  }
  for (const machine of cluster.machines) {
    await waitFor(cluster, progress, async (signal) => {
      const { code } = await machine.exec(DNS_QUERY, { signal });
      return code === 0 ? undefined : `the Service kube-dns does not answer ${machine.name}`;
    });
  }
}

const LEADERS_LEASES = ['kube-controller-manager', 'kube-scheduler'];

/** This function also releases a Lease whose holder's machine has booted since the last renewal. */
async function leaderObstacle(
  cluster: MachineCluster,
  client: ApiClient,
  name: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const lease = await client.get(resources.leases, name, { namespace: 'kube-system', signal });
  const { holderIdentity, renewTime = '' } = lease.spec ?? {};
  const machine = cluster.controlPlanes.find((each) => holderIdentity?.startsWith(`${each.name}_`));
  const bootedAt = (await machine?.container.inspect())?.State.StartedAt;
  const isGone = bootedAt !== undefined && Date.parse(renewTime) < Date.parse(bootedAt);
  if (isGone) {
    await releaseLease(client, lease, signal);
  }
  return holderIdentity && !isGone ? undefined : `no ${name} leads`;
}

/** Without endpoints the query is rejected, and nslookup would still wait for five seconds. */
const DNS_QUERY = ['timeout', '1', 'nslookup', '-type=a', 'kubernetes.default.svc.cluster.local', '10.96.0.10'];

function nodeObstacle(node: Node, bootId: string, needsReady: boolean): string | undefined {
  const name = node.metadata?.name;
  // Until then, its status is that from before the shutdown.
  if (node.status?.nodeInfo?.bootID !== bootId) {
    return `the kubelet of ${name} has not reported since the boot`;
  }
  const reason = needsReady ? notReadyReason(node) : undefined;
  return reason === undefined ? undefined : `${name} is not Ready: ${reason}`;
}
