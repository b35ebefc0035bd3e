// Upstream: pkg/registry/core/service/strategy.go.
import type { Service, ServicePort } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { ageColumn, labelsText, NONE, nameColumn, text, wide } from '../../strategy/columns.ts';
import { defineStrategy } from '../../strategy/define.ts';
import { type ErrorList, forbidden } from '../../validation/errors.ts';
import { asPrefix, dns1123Label } from '../../validation/names.ts';
import { validateServiceUpdate } from './cluster-ips.ts';
import { resolveIpFamilies } from './families.ts';
import { ingressPointsText, ingressPointWarnings, validateIngressPoints } from './load-balancer.ts';
import { prepareNewService, prepareServiceUpdate } from './prepare.ts';
import { specOf } from './types.ts';
import { validateService } from './validation.ts';
import { serviceWarnings } from './warnings.ts';

export const serviceStrategy = defineStrategy<Service>({
  validateName: asPrefix(dns1123Label),
  allowCreateOnUpdate: true,
  prepareForCreate: (service, { serviceFamilies }) => prepareNewService(service, serviceFamilies),
  prepareForUpdate: (next, old, { serviceFamilies }) => prepareServiceUpdate(next, old, serviceFamilies),
  validateCreate: (errors, service, { serviceFamilies }) => {
    if (validateIpFamilies(errors, service, undefined, serviceFamilies)) {
      validateService(errors, service);
    }
  },
  validateChange: (errors, next, old, { serviceFamilies }) => {
    if (!validateIpFamilies(errors, next, old, serviceFamilies)) {
      return;
    }
    validateServiceUpdate(errors, next, old);
    validateService(errors, next);
  },
  validateStatus: (errors, next) => {
    const points = next.status?.loadBalancer?.ingress;
    const path = 'status.loadBalancer.ingress';
    if (next.spec?.type !== 'LoadBalancer' && (points ?? []).length > 0) {
      errors.push(forbidden(path, "may only be used when `spec.type` is 'LoadBalancer'"));
      return;
    }
    validateIngressPoints(errors, points, true, path);
  },
  statusWarnings: ({ status }) => ingressPointWarnings(status?.loadBalancer?.ingress),
  warnings: serviceWarnings,
  fieldSelectors: {
    'spec.clusterIP': (service) => service.spec?.clusterIP ?? '',
    'spec.type': (service) => service.spec?.type ?? '',
  },
  columns: [
    nameColumn,
    text('Type', (service) => specOf(service).type ?? ''),
    text('Cluster-IP', (service) => specOf(service).clusterIPs?.[0] ?? NONE),
    text('External-IP', externalIp),
    text('Port(s)', (service) => (specOf(service).ports ?? []).map(portText).join(',') || NONE),
    ageColumn,
    wide(text('Selector', (service) => labelsText(specOf(service).selector))),
  ],
});

function validateIpFamilies(
  errors: ErrorList,
  next: Service,
  old: Service | undefined,
  clusterFamilies: readonly IpFamily[],
): boolean {
  const resolution = resolveIpFamilies(specOf(next), old && specOf(old), clusterFamilies);
  if (resolution.kind === 'invalid') {
    errors.push(...resolution.errors);
  }
  return resolution.kind === 'resolved';
}

function externalIp(service: Service): string {
  const spec = specOf(service);
  const external = spec.externalIPs ?? [];
  switch (spec.type) {
    case 'ClusterIP':
    case 'NodePort':
      return external.join(',') || NONE;
    case 'LoadBalancer': {
      const ingress = ingressPointsText(service.status?.loadBalancer?.ingress);
      return [...(ingress === '' ? [] : [ingress]), ...external].join(',') || '<pending>';
    }
    case 'ExternalName':
      return spec.externalName ?? '';
    default:
      return '<unknown>';
  }
}

function portText({ nodePort, port, protocol }: ServicePort): string {
  return nodePort ? `${port}:${nodePort}/${protocol}` : `${port}/${protocol}`;
}
