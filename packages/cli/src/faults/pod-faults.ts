// Faults on one pod, made from outside through its cgroups. The kubelet and the runtime are not told.
import { existsSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pod, resources } from '@wherry/api';
import { type ClusterLayout, type Context, signalProcess } from '@wherry/clusters/home';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { beginLoss, endLoss, type FaultRequest, type PodStep } from '@wherry/lab';
import { withAdminClient } from '../lifecycle/wait.ts';
import { runNft } from '../nodes/nft.ts';
import { containerCgroups, podProcesses, unlessRemoved } from '../nodes/pod-cgroups.ts';
import { readFaults } from '../state/fault-records.ts';

const REQUEST_MS_MAX = 10_000;
/** One percent of the kubelet's CFS period, and the smallest quota that the kernel takes. */
const PERCENT_MICROS = 1_000;

/** What the machine of a pod's node knows of it. */
export interface PodCgroups {
  readonly isRunning: boolean;
  readonly quotas: ReturnType<typeof lowerQuotas>;
}

const inspectPod = (uid: string, percent: number): PodCgroups => ({
  isRunning: podProcesses(uid).length > 0,
  quotas: lowerQuotas(uid, percent),
});

/**
 * @param inspect for a pod whose node is not this machine
 * @throws Failure if the pod cannot be read, does not run here, or has such a fault already
 */
export async function planOnPod(
  layout: Pick<ClusterLayout, 'folder' | 'kubeconfig'>,
  { kind, targets: [pod = ''], percent = 0 }: FaultRequest,
  { namespace, name }: { readonly namespace: string; readonly name: string },
  id: string,
  inspect: (uid: string, percent: number, node: string) => PodCgroups | Promise<PodCgroups> = inspectPod,
): Promise<PodStep> {
  const refusal = (reason: string) => new Failure(`Cannot inject the fault "${kind}" on ${pod}: ${reason}`);
  const { metadata, spec }: Pod = await withAdminClient(layout, (client) =>
    client.get(resources.pods, name, { namespace, signal: AbortSignal.timeout(REQUEST_MS_MAX) }),
  ).catch((error: unknown) => {
    throw refusal(describeError(error));
  });
  // A static pod runs under another UID than its mirror pod has.
  const uid = metadata?.annotations?.['kubernetes.io/config.mirror'] ?? metadata?.uid ?? '';
  const { isRunning, quotas } = await inspect(uid, percent, spec?.nodeName ?? '');
  if (!isRunning) {
    throw refusal('it has no process on this machine. It must be running, on a real node');
  }
  // Ending one of two such faults would end both.
  const same = readFaults(layout).find(
    ({ request, steps }) => request.kind === kind && steps.some(({ step }) => 'uid' in step && step.uid === uid),
  );
  if (same !== undefined) {
    throw refusal(`it has that fault already (${same.id})`);
  }
  if (kind === 'pause') {
    return { act: 'pausePod', pod, uid };
  }
  if (kind === 'slow-cpu') {
    if (quotas.length === 0) {
      throw refusal(`none of its containers may use more than ${percent} % of a core anyway`);
    }
    return { act: 'slowPod', pod, uid, quotas };
  }
  if (spec?.hostNetwork === true) {
    throw refusal("it uses its node's network, so disconnect the node");
  }
  return { act: 'unplugPod', pod, uid, loss: { fault: id, device: 'eth0' } };
}

/** This never raises a limit: a container that has a lower one is left out. */
function lowerQuotas(uid: string, percent: number) {
  const micros = Math.round(percent * PERCENT_MICROS);
  return containerCgroups(uid).flatMap((folder) => {
    const file = join(folder, existsSync(join(folder, 'cpu.max')) ? 'cpu.max' : 'cpu.cfs_quota_us');
    const before = readQuota(file);
    if (before === undefined) {
      return [];
    }
    const limit = Number.parseInt(before, 10);
    return limit > 0 && limit <= micros ? [] : [{ file, before, during: before.replace(/^\S+/, String(micros)) }];
  });
}

const readQuota = (file: string): string | undefined => unlessRemoved(() => readFileSync(file, 'utf8').trim());

/** What `wherry fault on-pod` does on the machine where it runs. */
export type PodRequest =
  | { readonly kind: 'inspect'; readonly uid: string; readonly percent: number }
  | { readonly kind: 'break'; readonly step: PodStep; readonly forMs: number }
  | { readonly kind: 'restore'; readonly step: PodStep };

export async function servePodRequest(context: Context, request: PodRequest): Promise<void> {
  switch (request.kind) {
    case 'inspect':
      return context.terminal.out(JSON.stringify(inspectPod(request.uid, request.percent)));
    case 'break':
      return breakPod(context, request.step, request.forMs);
    case 'restore':
      return restorePod(context, request.step);
  }
}

export async function breakPod(context: Context, step: PodStep, forMs: number): Promise<void> {
  switch (step.act) {
    case 'pausePod':
      // The cgroup freezer is not used: under cgroup v1 a frozen process cannot be killed, so the pod could not be
      // deleted.
      return signalAll(step.uid, 'SIGSTOP');
    case 'unplugPod':
      return inPodNetwork(context, step, beginLoss(step.loss, forMs));
    case 'slowPod':
      for (const { file, before, during } of step.quotas) {
        replaceQuota(file, before, during);
      }
  }
}

export async function restorePod(context: Context, step: PodStep): Promise<void> {
  switch (step.act) {
    case 'pausePod':
      return signalAll(step.uid, 'SIGCONT');
    case 'unplugPod':
      return inPodNetwork(context, step, endLoss(step.loss));
    case 'slowPod':
      for (const { file, before, during } of step.quotas) {
        replaceQuota(file, during, before);
      }
  }
}

function signalAll(uid: string, signal: NodeJS.Signals): void {
  for (const process of podProcesses(uid)) {
    signalProcess(process, signal);
  }
}

/** Leaves a quota alone that a resize of the pod has changed meanwhile. */
function replaceQuota(file: string, from: string, to: string): void {
  if (readQuota(file) === from) {
    unlessRemoved(() => writeFileSync(file, to));
  }
}

async function inPodNetwork(context: Context, { pod, uid }: PodStep, script: string): Promise<void> {
  const [sandbox] = podProcesses(uid);
  if (sandbox === undefined) {
    return;
  }
  if (readlinkSync(`/proc/${sandbox.pid}/ns/net`) === readlinkSync('/proc/self/ns/net')) {
    throw new Failure(`Cannot disconnect ${pod}: it uses this machine's network`);
  }
  await runNft(context, script, sandbox.pid);
}
