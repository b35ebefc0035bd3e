// A pod's /etc/hosts and /etc/resolv.conf.
// Upstream: pkg/kubelet/network/dns/dns.go, GetPodDNS, and pkg/kubelet/kubelet_pods.go, makeHostsMount.

import type { BoundPod } from '@wherry/api';
import { podDescription } from '../apiclient/pod-events.ts';
import {
  formatResolvConf,
  nodeHostsFile,
  podHostsFile,
  podResolver,
  type ResolverConfig,
  truncateResolver,
  wantsClusterDns,
} from '../network/plan/dns.ts';
import { identityOf } from '../runtime/runtime.ts';
import type { PodEnvironment } from './pod-environment.ts';

/** The resolver of a new sandbox. Its problems become events. Undefined on hollow nodes. */
export async function sandboxResolver(pod: BoundPod, environment: PodEnvironment): Promise<ResolverConfig | undefined> {
  const { files, dns, events, logger } = environment;
  if (files === undefined) return undefined;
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
export async function writeResolvConf(
  pod: BoundPod,
  sandboxId: string,
  resolver: ResolverConfig | undefined,
  { files, runtime }: PodEnvironment,
): Promise<void> {
  if (resolver === undefined || (await runtime.providesResolvConf?.(sandboxId)) === true) return;
  await files?.write(pod.metadata.uid, 'resolvConf', formatResolvConf(resolver));
}

/**
 * Makes sure that a container that starts finds a resolv.conf. Release 0.5.0 has left sandboxes without the file.
 * @returns whether the runtime provides it
 */
export async function ensureResolvConf(
  pod: BoundPod,
  sandboxId: string,
  environment: PodEnvironment,
): Promise<boolean> {
  const { files, runtime } = environment;
  if ((await runtime.providesResolvConf?.(sandboxId)) === true) return true;
  if ((await files?.lacksResolvConf?.(pod.metadata.uid)) === true) {
    await writeResolvConf(pod, sandboxId, await sandboxResolver(pod, environment), environment);
  }
  return false;
}

/** As upstream, each container that starts has the file written anew. So it exists whoever has made the sandbox. */
export async function writeHostsFile(
  pod: BoundPod,
  podIps: readonly string[],
  { files, dns }: PodEnvironment,
): Promise<void> {
  if (files === undefined) return;
  const hosts =
    pod.spec?.hostNetwork === true
      ? nodeHostsFile(pod, await files.hostHosts())
      : podHostsFile(pod, podIps, dns.domain);
  await files.write(pod.metadata.uid, 'etcHosts', hosts);
}
