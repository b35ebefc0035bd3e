import type { ClusterLayout } from '@wherry/clusters/home';
import { requestProbe } from './health.ts';
import { observeDaemons } from './records.ts';

/** The proxy mode and NetworkPolicy support, as reported by a proxy's /healthz. */
export interface DataPlane {
  readonly proxyMode: string;
  readonly networkPolicy: { readonly enforced: boolean; readonly reason?: string };
}

/** All nodes of a cluster share one kernel, so the answer of any proxy is enough. */
export async function readDataPlane(layout: ClusterLayout): Promise<DataPlane | undefined> {
  const proxies = observeDaemons(layout).filter(
    ({ record, state }) => record.spec.kind === 'proxy' && state === 'running',
  );
  const responses = await Promise.all(proxies.map(({ record }) => requestProbe(record.spec.probe, '/healthz')));
  // The official kube-proxy does not report its mode.
  const found = responses.find((response) => response?.body.includes('"proxyMode"'));
  return found && JSON.parse(found.body);
}

/** Warnings for the user when the proxies cannot use nftables. */
export async function dataPlaneNotes(layout: ClusterLayout): Promise<readonly string[]> {
  const plane = await readDataPlane(layout);
  if (plane === undefined) {
    return [];
  }
  const { enforced, reason = 'see the log of a proxy' } = plane.networkPolicy;
  return [
    ...(plane.proxyMode === 'nftables' ? [] : [`Services use proxy mode ${plane.proxyMode}`]),
    ...(enforced ? [] : [`NetworkPolicies are not enforced: ${reason}`]),
  ];
}
