import {
  isPodTerminal,
  type Lease,
  type Node,
  type Pod,
  type ResourceSlice,
  resources,
  StatusError,
  withEffectiveResources,
} from '@wherry/api';
import { byBytes, humanDuration, ownValue } from '@wherry/formats';
import { type Amounts, amountText, podAmounts, shareText, sumOf } from './amounts.ts';
import { describeAmounts } from './container.ts';
import { type Describer, describeLabels, orRefusal } from './describer.ts';
import { type Outline, sortedEntries } from './outline.ts';
import { timeOrZeroText, timeText } from './times.ts';

const ROLE = 'node-role.kubernetes.io/';
const BASIC = ['cpu', 'memory', 'ephemeral-storage'];

export const describeNode: Describer<Node> = async (node, outline, { client, nowMs }) => {
  const { spec, status, metadata } = node;
  outline.field('Name', metadata?.name).field('Roles', rolesOf(node).join(',') || '<none>');
  describeLabels(outline, node).field('CreationTimestamp', timeText(metadata?.creationTimestamp));
  const taints = (spec?.taints ?? [])
    .toSorted((a, b) => byBytes(`${a.effect},${a.key}`, `${b.effect},${b.key}`))
    .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`);
  outline.list('Taints', taints).field('Unschedulable', spec?.unschedulable ?? false);
  const name = metadata?.name ?? '';
  // A node that has never sent a heartbeat has no Lease.
  describeLease(outline, await orRefusal(client.get(resources.leases, name, { namespace: 'kube-node-lease' })));
  const conditions = (status?.conditions ?? []).map(
    ({ type, status: value, lastHeartbeatTime, lastTransitionTime, reason = '', message = '' }) => [
      `${type} `,
      `${value} `,
      `${timeOrZeroText(lastHeartbeatTime)} `,
      `${timeOrZeroText(lastTransitionTime)} `,
      `${reason} `,
      message,
    ],
  );
  if (conditions.length > 0) {
    outline.table(
      'Conditions',
      ['Type', 'Status', 'LastHeartbeatTime', 'LastTransitionTime', 'Reason', 'Message'],
      conditions,
    );
  }
  outline.block('Addresses', (inner) => {
    for (const { type, address } of status?.addresses ?? []) {
      inner.field(type, address);
    }
  });
  describeAmounts(outline, 'Capacity', status?.capacity);
  describeAmounts(outline, 'Allocatable', status?.allocatable);
  const slices = await orRefusal(client.list(resources.resourceslices, { fieldSelector: `spec.nodeName=${name}` }));
  describePools(outline, slices instanceof StatusError ? [] : slices.items);
  describeSystem(outline, node);
  const pods = await orRefusal(client.list(resources.pods, { fieldSelector: `spec.nodeName=${name}` }));
  if (pods instanceof StatusError) {
    outline.field('Pods', 'not authorized');
    return;
  }
  const active = pods.items.filter((pod) => !isPodTerminal(pod));
  describePods(outline, active, node, nowMs);
};

export function rolesOf({ metadata }: Node): readonly string[] {
  const labels = metadata?.labels ?? {};
  const roles = Object.keys(labels).flatMap((key) => (key.startsWith(ROLE) ? [key.slice(ROLE.length)] : []));
  return [...new Set([...roles, labels['kubernetes.io/role'] ?? ''])].filter((role) => role !== '').sort();
}

function describeLease(outline: Outline, lease: Lease | StatusError): void {
  if (lease instanceof StatusError) {
    outline.field('Lease', `Failed to get lease: ${lease.message}`);
    return;
  }
  outline.block('Lease', (inner) => {
    inner
      .field('HolderIdentity', lease.spec?.holderIdentity ?? '<unset>')
      .field('AcquireTime', timeText(lease.spec?.acquireTime) ?? '<unset>')
      .field('RenewTime', timeText(lease.spec?.renewTime) ?? '<unset>');
  });
}

const POOLS_SHOWN_MAX = 10;

function describePools(outline: Outline, slices: readonly ResourceSlice[]): void {
  const pools = sortedEntries(Object.groupBy(slices, ({ spec }) => `${spec.driver}/${spec.pool.name}`));
  if (pools.length === 0) {
    return;
  }
  const rows = pools.slice(0, POOLS_SHOWN_MAX).map(([, own = []]) => {
    const deviceCount = own.flatMap(({ spec }) => spec.devices ?? []).length;
    return [own[0]?.spec.driver ?? '', own[0]?.spec.pool.name ?? '', own.length, deviceCount];
  });
  outline.table('Node-Local ResourceSlices', ['Driver', 'Pool', 'Slices', 'Devices'], rows);
  if (pools.length > POOLS_SHOWN_MAX) {
    outline.inner().row(`...and ${pools.length - POOLS_SHOWN_MAX} more pools`);
  }
}

function describeSystem(outline: Outline, { spec, status }: Node): void {
  const info = status?.nodeInfo;
  outline
    .block('System Info', (inner) => {
      inner
        .field('Machine ID', info?.machineID ?? '')
        .field('System UUID', info?.systemUUID ?? '')
        .field('Boot ID', info?.bootID ?? '')
        .field('Kernel Version', info?.kernelVersion ?? '')
        .field('OS Image', info?.osImage ?? '')
        .field('Operating System', info?.operatingSystem ?? '')
        .field('Architecture', info?.architecture ?? '')
        .field('Container Runtime Version', info?.containerRuntimeVersion ?? '')
        .field('Kubelet Version', info?.kubeletVersion ?? '');
    })
    .field('PodCIDR', spec?.podCIDR)
    .field('PodCIDRs', spec?.podCIDRs?.join(','))
    .field('ProviderID', spec?.providerID);
}

function describePods(outline: Outline, pods: readonly Pod[], { status }: Node, nowMs: number): void {
  const allocatable = status?.allocatable ?? status?.capacity ?? {};
  outline.field('Non-terminated Pods', `(${pods.length} in total)`);
  const heading = ['Namespace', 'Name', '', 'CPU Requests', 'CPU Limits', 'Memory Requests', 'Memory Limits', 'Age'];
  const inner = outline.inner();
  const rows = pods.map((pod) => {
    // As in kubectl, a pod's row counts a resize that is under way, and the totals below do not.
    const amounts = [podAmounts(withEffectiveResources(pod), 'requests'), podAmounts(pod, 'limits')];
    const shares = (resource: string) => amounts.map((each) => shareText(each[resource], allocatable[resource]));
    const { namespace = '', name = '', creationTimestamp = '' } = pod.metadata ?? {};
    const age = humanDuration(nowMs - Date.parse(creationTimestamp));
    return [namespace, name, '', ...shares('cpu'), ...shares('memory'), age];
  });
  inner.rows(heading, rows);
  const requests = sumOf(pods.map((pod) => podAmounts(pod, 'requests')));
  const limits = sumOf(pods.map((pod) => podAmounts(pod, 'limits')));
  outline.row('Allocated resources:');
  inner.row('(Total limits may be over 100 percent, i.e., overcommitted.)');
  inner.row('Resource', 'Requests', 'Limits').row('--------', '--------', '------');
  const others = Object.keys(allocatable)
    .filter((name) => !BASIC.includes(name) && name !== 'pods')
    .sort();
  const withShare = [...BASIC, ...others.filter((name) => name.startsWith('hugepages-'))];
  for (const name of new Set([...withShare, ...others])) {
    const isBasic = withShare.includes(name);
    const text = (amounts: Amounts) =>
      isBasic ? shareText(ownValue(amounts, name), ownValue(allocatable, name)) : amountText(ownValue(amounts, name));
    inner.row(name, text(requests), text(limits));
  }
}
