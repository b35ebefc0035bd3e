import { askProbe } from '../daemons/health.ts';
import { observeDaemons } from '../daemons/records.ts';
import type { ClusterLayout } from './layout.ts';

/** What a proxy's /healthz tells of the mode that it chose. */
export interface DataPlane {
  readonly proxyMode: string;
  readonly networkPolicy: { readonly enforced: boolean; readonly reason?: string };
}

/** Of the first proxy that answers: all nodes of a cluster share one kernel and its programs. */
export async function readDataPlane(layout: ClusterLayout): Promise<DataPlane | undefined> {
  for (const { record, state } of observeDaemons(layout)) {
    if (record.spec.kind !== 'proxy' || state !== 'running') continue;
    const answer = await askProbe(record.spec.probe, '/healthz');
    // A proxy of an earlier release names no mode.
    if (answer?.body.includes('"proxyMode"')) return JSON.parse(answer.body);
  }
  return undefined;
}

/** What the user should know when the proxies could not choose nftables. */
export async function dataPlaneNotes(layout: ClusterLayout): Promise<readonly string[]> {
  const plane = await readDataPlane(layout);
  if (plane === undefined) return [];
  const { enforced, reason = 'see the log of a proxy' } = plane.networkPolicy;
  return [
    ...(plane.proxyMode === 'nftables' ? [] : [`Services use proxy mode ${plane.proxyMode}`]),
    ...(enforced ? [] : [`NetworkPolicies are not enforced: ${reason}`]),
  ];
}
