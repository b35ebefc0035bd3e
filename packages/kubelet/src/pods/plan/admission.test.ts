import type { Container, Node, Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { type AdmissionContext, admissionRejection, reservationOf } from './admission.ts';

const node: Node = {
  metadata: { name: 'n1', labels: { disk: 'fast' } },
  status: { allocatable: { cpu: '2', memory: '1Gi', pods: '3', 'ephemeral-storage': '10Gi' } },
};

function pod(spec: Partial<NonNullable<Pod['spec']>> = {}, container: Partial<Container> = {}): Pod {
  return { metadata: { name: 'p' }, spec: { containers: [{ name: 'c', ...container }], ...spec } };
}

const asks = (requests: Record<string, string>) => pod({}, { resources: { requests } });
const serves = (hostPort: number, hostIP?: string) =>
  pod({}, { ports: [{ containerPort: 80, hostPort, ...(hostIP !== undefined && { hostIP }) }] });
const sysctl = (name: string, more: Partial<NonNullable<Pod['spec']>> = {}) =>
  pod({ securityContext: { sysctls: [{ name, value: '1' }] }, ...more });

interface Case {
  readonly name: string;
  readonly pod: Pod;
  readonly others?: readonly Pod[];
  readonly room?: Partial<AdmissionContext>;
  readonly reason: string | undefined;
  readonly message?: string;
}

const cases: readonly Case[] = [
  { name: 'a pod that fits is admitted', pod: asks({ cpu: '2', memory: '1Gi' }), reason: undefined },
  {
    name: 'more CPU than is left',
    pod: asks({ cpu: '1500m' }),
    others: [asks({ cpu: '600m' })],
    reason: 'OutOfcpu',
    message: "Node didn't have enough resource: cpu, requested: 1500, used: 600, capacity: 2000",
  },
  { name: 'more memory than there is', pod: asks({ memory: '2Gi' }), reason: 'OutOfmemory' },
  { name: 'more disk than there is', pod: asks({ 'ephemeral-storage': '11Gi' }), reason: 'OutOfephemeral-storage' },
  { name: 'too many pods', pod: pod(), others: [pod(), pod(), pod()], reason: 'OutOfpods' },
  { name: 'a resource that only the cluster knows', pod: asks({ 'example.com/x': '5' }), reason: undefined },
  {
    name: 'a selector that does not match',
    pod: pod({ nodeSelector: { disk: 'slow' } }),
    reason: 'NodeAffinity',
    message: "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
  },
  {
    name: 'huge pages of a size that the node lacks',
    pod: asks({ 'hugepages-32Mi': '32Mi' }),
    reason: 'OutOfhugepages-32Mi',
  },
  {
    name: 'a NoExecute taint',
    pod: pod(),
    room: { node: { ...node, spec: { taints: [{ key: 'k', effect: 'NoExecute' }] } } },
    reason: 'TaintToleration',
    message: "Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
  },
  {
    name: 'a sysctl with slashes is named with dots',
    pod: sysctl('kernel/msgmax'),
    reason: 'SysctlForbidden',
    message: 'forbidden sysctl: "kernel.msgmax" not allowlisted',
  },
  {
    name: 'strict groups on a runtime without them',
    pod: pod({ securityContext: { supplementalGroupsPolicy: 'Strict' } }),
    room: { node: { status: { ...node.status, features: { supplementalGroupsPolicy: false } } } },
    reason: 'SupplementalGroupsPolicyNotSupported',
    message: 'SupplementalGroupsPolicy=Strict is not supported in this node',
  },
  { name: 'a host port that is taken', pod: serves(8080), others: [serves(8080, '10.0.0.1')], reason: 'NodePorts' },
  {
    name: 'the same port on another address',
    pod: serves(8080, '10.0.0.2'),
    others: [serves(8080, '10.0.0.1')],
    reason: undefined,
  },
  { name: 'another system', pod: pod({ os: { name: 'windows' } }), reason: 'PodOSNotSupported' },
  {
    name: 'a taint that drives pods out',
    pod: pod(),
    room: { node: { ...node, spec: { taints: [{ key: 'k', effect: 'NoExecute' }] } } },
    reason: 'TaintToleration',
  },
  {
    name: 'a sysctl that others would feel',
    pod: sysctl('kernel.msgmax'),
    reason: 'SysctlForbidden',
    message: 'forbidden sysctl: "kernel.msgmax" not allowlisted',
  },
  {
    name: 'the same once it is allowed',
    pod: sysctl('kernel.msgmax'),
    room: { allowedUnsafeSysctls: ['kernel.msg*'] },
    reason: undefined,
  },
  { name: 'a safe sysctl written with slashes', pod: sysctl('net/ipv4/tcp_syncookies'), reason: undefined },
  {
    name: 'a safe sysctl on the network of the host',
    pod: sysctl('net.ipv4.tcp_syncookies', { hostNetwork: true }),
    reason: 'SysctlForbidden',
    message: 'forbidden sysctl: "net.ipv4.tcp_syncookies" not allowed with host net enabled',
  },
  {
    name: 'an AppArmor profile that the node cannot enforce',
    pod: pod({}, { securityContext: { appArmorProfile: { type: 'RuntimeDefault' } } }),
    reason: 'AppArmor',
  },
  {
    name: 'a pod without requests where memory runs short',
    pod: pod(),
    room: { pressures: ['MemoryPressure'] },
    reason: 'Evicted',
    message: 'The node had condition: [MemoryPressure]. ',
  },
  {
    name: 'a pod with requests there',
    pod: asks({ cpu: '1m' }),
    room: { pressures: ['MemoryPressure'] },
    reason: undefined,
  },
  {
    name: 'any pod where the disk is full',
    pod: asks({ cpu: '1m' }),
    room: { pressures: ['DiskPressure'] },
    reason: 'Evicted',
  },
  {
    name: 'a pod of the system there',
    pod: pod({ priority: 2e9 }),
    room: { pressures: ['DiskPressure'] },
    reason: undefined,
  },
];

describe('admissionRejection', () => {
  it.each(cases)('$name: $reason', ({ pod: asked, others = [], room, reason, message }) => {
    const reservations = others.map(reservationOf);
    const all = { node, others: reservations, allowedUnsafeSysctls: [], hasAppArmor: false, pressures: [], ...room };
    const rejection = admissionRejection(asked, reservationOf(asked), all);
    expect(rejection?.reason).toBe(reason);
    if (message !== undefined) {
      expect(rejection?.message).toBe(message);
    }
  });
});
