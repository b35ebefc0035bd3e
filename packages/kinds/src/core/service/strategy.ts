import type { Service, ServicePort } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { ageColumn, labelsText, nameColumn, none, text, wide } from '../../strategy/columns.ts';
import { strategyOf } from '../../strategy/define.ts';
import { type Findings, forbidden } from '../../validation/errors.ts';
import { asPrefix, dns1035Label } from '../../validation/names.ts';
import { checkServiceUpdate } from './cluster-ips.ts';
import { settleFamilies } from './families.ts';
import { checkIngressPoints, ingressPointsText, ingressPointWarnings } from './load-balancer.ts';
import { prepareNewService, prepareServiceUpdate } from './prepare.ts';
import { specOf } from './types.ts';
import { checkService } from './validation.ts';
import { serviceWarnings } from './warnings.ts';

export const serviceStrategy = strategyOf<Service>({
  validateName: asPrefix(dns1035Label),
  allowCreateOnUpdate: true,
  prepareForCreate: (service, { serviceFamilies }) => prepareNewService(service, serviceFamilies),
  prepareForUpdate: (next, old, { serviceFamilies }) => prepareServiceUpdate(next, old, serviceFamilies),
  checkCreate: (findings, service, { serviceFamilies }) => {
    if (areAddressesSettled(findings, service, undefined, serviceFamilies)) checkService(findings, service);
  },
  checkUpdate: (findings, next, old, { serviceFamilies }) => {
    if (!areAddressesSettled(findings, next, old, serviceFamilies)) return;
    checkServiceUpdate(findings, next, old);
    checkService(findings, next);
  },
  checkStatus: (findings, next) => {
    const points = next.status?.loadBalancer?.ingress;
    const path = 'status.loadBalancer.ingress';
    if (next.spec?.type !== 'LoadBalancer' && (points ?? []).length > 0) {
      findings.push(forbidden(path, "may only be used when `spec.type` is 'LoadBalancer'"));
      return;
    }
    checkIngressPoints(findings, points, true, path);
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
    text('Cluster-IP', (service) => specOf(service).clusterIPs?.[0] ?? none),
    text('External-IP', externalIp),
    text('Port(s)', (service) => (specOf(service).ports ?? []).map(portText).join(',') || none),
    ageColumn,
    wide(text('Selector', (service) => labelsText(specOf(service).selector))),
  ],
});

function areAddressesSettled(
  findings: Findings,
  next: Service,
  old: Service | undefined,
  clusterFamilies: readonly IpFamily[],
): boolean {
  const settled = settleFamilies(specOf(next), old && specOf(old), clusterFamilies);
  if (settled.kind === 'refused') findings.push(...settled.findings);
  return settled.kind === 'settled';
}

function externalIp(service: Service): string {
  const spec = specOf(service);
  const external = spec.externalIPs ?? [];
  switch (spec.type) {
    case 'ClusterIP':
    case 'NodePort':
      return external.join(',') || none;
    case 'LoadBalancer': {
      const balanced = ingressPointsText(service.status?.loadBalancer?.ingress);
      return [...(balanced === '' ? [] : [balanced]), ...external].join(',') || '<pending>';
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
