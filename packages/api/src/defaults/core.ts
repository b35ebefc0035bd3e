// Defaults of the core kinds other than Pod.
// Upstream: pkg/apis/core/v1/defaults.go.

import { setOwn } from '@wherry/formats';
import type {
  Endpoints,
  LimitRange,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  PodTemplate,
  ReplicationController,
  ResourceQuota,
  Secret,
  Service,
  ServiceSpec,
} from '../generated/types.ts';
import type { Draft } from './draft.ts';
import { defaultTemplate } from './pod.ts';
import { fillResources, roundResources } from './resource-list.ts';
import { defaultClaimSpec, defaultPersistentVolumeSpec } from './volumes.ts';

export function defaultService(service: Draft<Service>): void {
  service.spec ??= {};
  const spec = service.spec;
  spec.sessionAffinity ||= 'None';
  if (spec.sessionAffinity === 'None') {
    delete spec.sessionAffinityConfig;
  }
  if (spec.sessionAffinity === 'ClientIP' && spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined) {
    spec.sessionAffinityConfig = { clientIP: { timeoutSeconds: 10_800 } };
  }
  spec.type ||= 'ClusterIP';
  for (const port of spec.ports ?? []) {
    port.protocol ||= 'TCP';
    port.targetPort ||= port.port;
  }
  if (isExternallyAccessible(spec)) {
    spec.externalTrafficPolicy ||= 'Cluster';
  }
  if (spec.type !== 'ExternalName') {
    spec.internalTrafficPolicy ??= 'Cluster';
  }
  if (spec.type === 'LoadBalancer') {
    spec.allocateLoadBalancerNodePorts ??= true;
    for (const ingress of service.status?.loadBalancer?.ingress ?? []) {
      if (ingress.ip !== undefined && ingress.ip !== '') {
        ingress.ipMode ??= 'VIP';
      }
    }
  }
}

function isExternallyAccessible(spec: Draft<ServiceSpec>): boolean {
  if (spec.type === 'LoadBalancer' || spec.type === 'NodePort') {
    return true;
  }
  return spec.type === 'ClusterIP' && (spec.externalIPs?.length ?? 0) > 0;
}

export function defaultReplicationController(controller: Draft<ReplicationController>): void {
  controller.spec ??= {};
  const { spec } = controller;
  spec.replicas ??= 1;
  const labels = spec.template?.metadata?.labels;
  if (labels !== undefined) {
    if (Object.keys(spec.selector ?? {}).length === 0) {
      spec.selector = { ...labels };
    }
    controller.metadata ??= {};
    if (Object.keys(controller.metadata.labels ?? {}).length === 0) {
      controller.metadata.labels = { ...labels };
    }
  }
  defaultTemplate(spec.template);
}

export function defaultPodTemplate(template: Draft<PodTemplate>): void {
  defaultTemplate(template.template);
}

export function defaultSecret(secret: Draft<Secret>): void {
  secret.type ||= 'Opaque';
  const { stringData } = secret;
  if (stringData === undefined) {
    return;
  }
  // stringData is write-only: it is merged into data.
  secret.data ??= {};
  for (const key in stringData) {
    setOwn(secret.data, key, encodeBase64(stringData[key] ?? ''));
  }
  delete secret.stringData;
}

function encodeBase64(text: string): string {
  let binary = '';
  for (const byte of new TextEncoder().encode(text)) {
    binary += String.fromCharCode(byte);
  }
  return btoa(binary);
}

export function defaultPersistentVolume(volume: Draft<PersistentVolume>): void {
  volume.status ??= {};
  volume.status.phase ||= 'Pending';
  volume.spec ??= {};
  defaultPersistentVolumeSpec(volume.spec);
}

export function defaultPersistentVolumeClaim(claim: Draft<PersistentVolumeClaim>): void {
  claim.status ??= {};
  claim.status.phase ||= 'Pending';
  claim.spec ??= {};
  defaultClaimSpec(claim.spec);
  roundResources(claim.status.capacity);
  roundResources(claim.status.allocatedResources);
}

export function defaultEndpoints(endpoints: Draft<Endpoints>): void {
  for (const subset of endpoints.subsets ?? []) {
    for (const port of subset.ports ?? []) {
      port.protocol ||= 'TCP';
    }
  }
}

/** The label needs the name, so with `generateName` the API server applies this again after generating one. */
export function defaultNamespace(namespace: Draft<Namespace>): void {
  const name = namespace.metadata?.name;
  if (namespace.metadata !== undefined && name !== undefined && name !== '') {
    namespace.metadata.labels ??= {};
    namespace.metadata.labels['kubernetes.io/metadata.name'] = name;
  }
  namespace.status ??= {};
  namespace.status.phase ||= 'Active';
}

export function defaultNode(node: Draft<Node>): void {
  defaultPodCidrs(node);
  roundResources(node.status?.capacity);
  roundResources(node.status?.allocatable);
  if (node.status?.capacity !== undefined) {
    node.status.allocatable ??= { ...node.status.capacity };
  }
}

/** Keeps podCIDR and podCIDRs[0] equal. If they differ, the older podCIDR wins. */
function defaultPodCidrs({ spec }: Draft<Node>): void {
  if (spec === undefined) {
    return;
  }
  if (spec.podCIDR && spec.podCIDRs?.[0] !== spec.podCIDR) {
    spec.podCIDRs = [spec.podCIDR];
  }
  const first = spec.podCIDRs?.[0];
  if (first) {
    spec.podCIDR = first;
  }
}

export function defaultLimitRange(range: Draft<LimitRange>): void {
  for (const item of range.spec?.limits ?? []) {
    for (const list of [item.default, item.defaultRequest, item.max, item.maxLimitRequestRatio, item.min]) {
      roundResources(list);
    }
    if (item.type !== 'Container') {
      continue;
    }
    item.default ??= {};
    item.defaultRequest ??= {};
    fillResources(item.default, item.max);
    fillResources(item.defaultRequest, item.default);
    fillResources(item.defaultRequest, item.min);
    if (Object.keys(item.default).length === 0) {
      delete item.default;
    }
    if (Object.keys(item.defaultRequest).length === 0) {
      delete item.defaultRequest;
    }
  }
}

export function defaultResourceQuota(quota: Draft<ResourceQuota>): void {
  roundResources(quota.spec?.hard);
  roundResources(quota.status?.hard);
  roundResources(quota.status?.used);
}
