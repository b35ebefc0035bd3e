// Creates a pod's sandbox: the namespaces that its containers share, its addresses, /etc/hosts and /etc/resolv.conf.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go.

import { allContainers, type BoundPod } from '@wherry/api';
import { inGoWording } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { podDescription } from '../apiclient/pod-events.ts';
import { podCgroup } from '../cgroups/plan/pod-cgroup.ts';
import { requestedHostPorts } from '../network/plan/cni.ts';
import {
  formatResolvConf,
  nodeHostsFile,
  podHostname,
  podHostsFile,
  podResolver,
  type ResolverConfig,
  truncateResolver,
  wantsClusterDns,
} from '../network/plan/dns.ts';
import { normalSysctl } from '../podspec/sysctls.ts';
import { identityOf, type SandboxSpec } from '../runtime/runtime.ts';
import { podGraceSeconds } from './plan/termination.ts';
import type { PodEnvironment } from './pod-environment.ts';
import { logSyncError } from './sync-error.ts';

/** A sandbox that runs or is starting. Containers can be created for it meanwhile. */
export interface SandboxInUse {
  readonly id: string;
  readonly podIps: readonly string[];
  /** False if it failed to start. The failure has been reported, and the caller removes the sandbox. */
  readonly runs: Promise<boolean>;
}

/** The kernel's limit. */
const HOSTNAME_CHARS_MAX = 64;

function sandboxSpec(
  pod: BoundPod,
  attempt: number,
  ips: readonly string[] | undefined,
  clusterDomain: string,
  runtimeHandler: string | undefined,
): SandboxSpec {
  const { hostname, domain } = podHostname(pod, clusterDomain);
  const fqdn = domain === '' ? hostname : `${hostname}.${domain}`;
  const usesFqdn = pod.spec?.setHostnameAsFQDN === true && pod.spec.hostNetwork !== true;
  if (usesFqdn && fqdn.length > HOSTNAME_CHARS_MAX) {
    const length = `${HOSTNAME_CHARS_MAX} characters is the max, ${fqdn.length} characters requested`;
    throw new Error(
      `failed to construct FQDN from pod hostname and cluster domain, FQDN ${fqdn} is too long (${length})`,
    );
  }
  return {
    pod: identityOf(pod),
    attempt,
    runtimeHandler,
    hostname: usesFqdn ? fqdn : hostname,
    domain,
    hostNetwork: pod.spec?.hostNetwork === true,
    hostPid: pod.spec?.hostPID === true,
    hostIpc: pod.spec?.hostIPC === true,
    ips,
    sysctls: Object.fromEntries(
      (pod.spec?.securityContext?.sysctls ?? []).map(({ name, value }) => [normalSysctl(name), value]),
    ),
    graceSeconds: podGraceSeconds(pod),
    seLinux: pod.spec?.securityContext?.seLinuxOptions,
    cgroup: podCgroup(pod),
    privileged: allContainers(pod.spec).some(({ securityContext }) => securityContext?.privileged === true),
    sharesProcesses: pod.spec?.shareProcessNamespace === true,
    hostPorts: requestedHostPorts(pod),
    labels: pod.metadata.labels,
    annotations: pod.metadata.annotations,
  };
}

/** Why the node cannot connect this pod yet. */
export function networkProblemOf(pod: BoundPod, { network, runtime }: PodEnvironment): string | undefined {
  return pod.spec?.hostNetwork === true ? undefined : (network?.problem ?? runtime.networkProblem);
}

/**
 * Creates a sandbox, then starts it and attaches its network in the background.
 * @param onRunning called with its ID and addresses before any container starts
 * @returns undefined on a failure, which has been reported as an event
 */
export async function beginSandbox(
  pod: BoundPod,
  attempt: number,
  environment: PodEnvironment,
  onRunning: (id: string, ips: readonly string[]) => void,
  signal: AbortSignal,
): Promise<SandboxInUse | undefined> {
  const { events, logger, counters } = environment;
  const reportFailure = (error: unknown): void => {
    if (signal.aborted && error === signal.reason) {
      return;
    }
    counters.sandboxFailed();
    const message = inGoWording(messageOf(error));
    logger.warn({ err: error, pod: identityOf(pod) }, 'Failed to create sandbox for pod');
    logger.warn({ err: message, pod: identityOf(pod) }, 'CreatePodSandbox for pod failed');
    const failure = `failed to "CreatePodSandbox" for "${podDescription(pod)}" with CreatePodSandboxError: ${JSON.stringify(message)}`;
    logSyncError(logger, identityOf(pod), failure);
    events.pod(pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${message}`);
  };
  const problem = networkProblemOf(pod, environment);
  if (problem !== undefined) {
    events.pod(pod, 'Warning', 'NetworkNotReady', `network is not ready: ${problem}`);
    logSyncError(logger, identityOf(pod), `network is not ready: ${problem}`);
    return undefined;
  }
  counters.sandboxAttempted();
  try {
    const { id, podIps, started } = await createSandbox(pod, attempt, environment, signal);
    const running = started.then(() => onRunning(id, podIps));
    const runs = running.then(
      () => true,
      (error) => {
        reportFailure(error);
        return false;
      },
    );
    return { id, podIps, runs };
  } catch (error) {
    reportFailure(error);
    return undefined;
  }
}

async function createSandbox(pod: BoundPod, attempt: number, environment: PodEnvironment, signal: AbortSignal) {
  const { runtime, network, dns, hostIps, logger } = environment;
  if (pod.spec?.hostUsers === false) {
    // Docker maps users for all of its containers or for none.
    throw new Error("can't set `spec.hostUsers: false`, runtime does not support user namespaces");
  }
  const handler = await environment.runtimeHandler(pod);
  logTruncatedHostname(pod, environment);
  const { uid } = pod.metadata;
  const hasOwnNetwork = pod.spec?.hostNetwork !== true;
  const cni = hasOwnNetwork ? await network?.cniNetwork() : undefined;
  const ips = hasOwnNetwork && cni === undefined ? await network?.reserve(uid) : undefined;
  const podIps = ips ?? hostIps;
  const resolver = await sandboxResolver(pod, environment);
  const id = await runtime.createSandbox({ ...sandboxSpec(pod, attempt, ips, dns.domain, handler), resolver }, signal);
  try {
    await writeResolvConf(pod, resolver, environment);
    // Containers need the addresses for their environment, so they wait for CNI plugins.
    let wired = await runtime.wiredAddresses?.(id);
    if (wired !== undefined) {
      await network?.adopt(uid, wired);
    } else if (cni !== undefined) {
      wired = await network?.attachByCni(pod, { id, pid: await runtime.startSandbox(id, signal) }, cni);
    }
    if (wired !== undefined) {
      return { id, podIps: wired, started: Promise.resolve() };
    }
    if (hasOwnNetwork && ips === undefined) {
      throw new Error(`failed to find network info for sandbox "${id}"`);
    }
  } catch (error) {
    // The next sync removes a sandbox that is left. The pod's event must have the first error.
    await runtime
      .remove(id)
      .catch((err: unknown) => logger.warn({ err, podSandboxID: id }, 'Failed to remove sandbox'));
    throw error;
  }
  const start = async (): Promise<void> => {
    const pid = await runtime.startSandbox(id, signal);
    if (ips !== undefined) {
      await network?.attach(pod, { id, pid, ips });
    }
  };
  return { id, podIps, started: start() };
}

function logTruncatedHostname(pod: BoundPod, { dns, logger }: PodEnvironment): void {
  const { name: podName } = pod.metadata;
  const { hostname: truncatedHostname } = podHostname(pod, dns.domain);
  if (truncatedHostname !== (pod.spec?.hostnameOverride ?? (pod.spec?.hostname || podName))) {
    logger.warn({ podName, truncatedHostname }, 'Hostname for pod was too long, truncated it');
  }
}

/** The resolver of a new sandbox. Its problems become events. Undefined on hollow nodes. */
async function sandboxResolver(pod: BoundPod, environment: PodEnvironment): Promise<ResolverConfig | undefined> {
  const { files, dns, events, logger } = environment;
  if (files === undefined) {
    return undefined;
  }
  const { resolver, problems } = truncateResolver(podResolver(pod, dns, await files.hostResolver()));
  if (dns.nameservers.length === 0 && wantsClusterDns(pod)) {
    const why = 'kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy.';
    const message = `pod: "${podDescription(pod)}". ${why} Falling back to "Default" policy.`;
    events.pod(pod, 'Warning', 'MissingClusterDNS', message);
  }
  for (const { limit, message } of problems) {
    events.pod(pod, 'Warning', 'DNSConfigForming', message);
    logger.warn({ err: message, pod: identityOf(pod) }, `${limit} limits exceeded`);
  }
  return resolver;
}

/** Writes the file for a new sandbox, unless the runtime does. */
async function writeResolvConf(
  pod: BoundPod,
  resolver: ResolverConfig | undefined,
  { files, runtime }: PodEnvironment,
): Promise<void> {
  if (resolver === undefined || runtime.providesResolvConf === true) {
    return;
  }
  await files?.write(pod.metadata.uid, 'resolvConf', formatResolvConf(resolver));
}

/** As upstream, the kubelet writes the file each time a container starts, so it also exists in a sandbox that another kubelet created. */
export async function writeHostsFile(
  pod: BoundPod,
  podIps: readonly string[],
  { files, dns }: PodEnvironment,
): Promise<void> {
  if (files === undefined) {
    return;
  }
  const hosts =
    pod.spec?.hostNetwork === true
      ? nodeHostsFile(pod, await files.hostHosts())
      : podHostsFile(pod, podIps, dns.domain);
  await files.write(pod.metadata.uid, 'etcHosts', hosts);
}
