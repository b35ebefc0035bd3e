import { isPodTerminal, type Lease, type Node, type Pod, resources } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { humanDuration, ownValue } from '@wherry/formats';
import { type Amounts, amountText, podAmounts, shareText, sumOf } from './amounts.ts';
import { describeAmounts } from './container.ts';
import { type Describer, describeLabels } from './describer.ts';
import type { Outline } from './outline.ts';
import { timeText } from './times.ts';

const ROLE = 'node-role.kubernetes.io/';
const BASIC = ['cpu', 'memory', 'ephemeral-storage'];

export const describeNode: Describer<Node> = async (node, outline, { client, nowMs }) => {
  const { spec, status, metadata } = node;
  outline.field('Name', metadata?.name).field('Roles', rolesOf(node).join(',') || '<none>');
  describeLabels(outline, node).field('CreationTimestamp', timeText(metadata?.creationTimestamp));
  const taints = (spec?.taints ?? []).map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`);
  outline.list('Taints', taints).field('Unschedulable', spec?.unschedulable ?? false);
  const name = metadata?.name ?? '';
  // A node that has never sent a heartbeat has no Lease.
  describeLease(outline, await unlessNotFound(client.get(resources.leases, name, { namespace: 'kube-node-lease' })));
  const conditions = (status?.conditions ?? []).map(
    ({ type, status: value, lastHeartbeatTime, lastTransitionTime, reason = '', message = '' }) => [
      `${type} `,
      `${value} `,
      `${timeText(lastHeartbeatTime) ?? ''} `,
      `${timeText(lastTransitionTime) ?? ''} `,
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
    for (const { type, address } of status?.addresses ?? []) inner.field(type, address);
  });
  describeAmounts(outline, 'Capacity', status?.capacity);
  describeAmounts(outline, 'Allocatable', status?.allocatable);
  describeSystem(outline, node);
  const pods = await client.list(resources.pods, { fieldSelector: `spec.nodeName=${name}` });
  const active = pods.items.filter((pod) => !isPodTerminal(pod));
  describePods(outline, active, node, nowMs);
};

export function rolesOf({ metadata }: Node): readonly string[] {
  return Object.keys(metadata?.labels ?? {})
    .filter((key) => key.startsWith(ROLE) && key.length > ROLE.length)
    .map((key) => key.slice(ROLE.length))
    .sort();
}

function describeLease(outline: Outline, lease: Lease | undefined): void {
  outline.block('Lease', (inner) => {
    inner
      .field('HolderIdentity', lease?.spec?.holderIdentity ?? '<unset>')
      .field('AcquireTime', timeText(lease?.spec?.acquireTime) ?? '<unset>')
      .field('RenewTime', timeText(lease?.spec?.renewTime) ?? '<unset>');
  });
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
        .field('Kubelet Version', info?.kubeletVersion ?? '')
        .field('Kube-Proxy Version', info?.kubeProxyVersion ?? '');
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
    const amounts = [podAmounts(pod, 'requests'), podAmounts(pod, 'limits')];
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
  for (const name of [...BASIC, ...others]) {
    const isBasic = BASIC.includes(name) || name.startsWith('hugepages-');
    const text = (amounts: Amounts) =>
      isBasic ? shareText(ownValue(amounts, name), ownValue(allocatable, name)) : amountText(ownValue(amounts, name));
    inner.row(name, text(requests), text(limits));
  }
}
