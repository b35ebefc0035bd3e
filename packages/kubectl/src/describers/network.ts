import {
  type Endpoints,
  type Ingress,
  type IngressBackend,
  type IngressClass,
  type IPAddress,
  resources,
  type ServiceCIDR,
  StatusError,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Describer, describeLabels, describeMetadata, describeTimedConditions, orRefusal } from './describer.ts';
import { endpointsText, listSlices } from './service-endpoints.ts';

export const describeEndpoints: Describer<Endpoints> = (endpoints, outline) => {
  describeMetadata(outline, endpoints);
  outline.block('Subsets', (inner) => {
    for (const { addresses = [], notReadyAddresses = [], ports = [] } of endpoints.subsets ?? []) {
      inner
        .field('Addresses', addresses.map(({ ip }) => ip).join(',') || '<none>')
        .field('NotReadyAddresses', notReadyAddresses.map(({ ip }) => ip).join(',') || '<none>');
      if (ports.length > 0) {
        const rows = ports.map(({ name = '<unset>', port, protocol = 'TCP' }) => [name, port, protocol]);
        inner.table('Ports', ['Name', 'Port', 'Protocol'], rows);
      }
      outline.row('');
    }
  });
};

export const describeIngress: Describer<Ingress> = async (ingress, outline, { client }) => {
  const { metadata, spec, status } = ingress;
  const namespace = metadata?.namespace ?? '';
  const addresses = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '');
  const defaultBackend =
    spec?.defaultBackend === undefined ? '<default>' : await backendText(client, namespace, spec.defaultBackend);
  outline
    .field('Name', metadata?.name)
    .labels('Labels', metadata?.labels)
    .field('Namespace', namespace)
    .field('Address', [...new Set(addresses)].sort().join(','))
    .field('Ingress Class', spec?.ingressClassName ?? '<none>')
    .field('Default backend', defaultBackend);
  if ((spec?.tls ?? []).length > 0) {
    outline.block('TLS', (inner) => {
      for (const { hosts = [], secretName } of spec?.tls ?? []) {
        inner.row(
          secretName === undefined ? `SNI routes ${hosts.join(',')}` : `${secretName} terminates ${hosts.join(',')}`,
        );
      }
    });
  }
  const table = outline.row('Rules:').inner();
  table.row('Host', 'Path', 'Backends').row('----', '----', '--------');
  const rules = (spec?.rules ?? []).filter(({ http }) => http !== undefined);
  for (const { host = '*', http } of rules) {
    table.row(host, '');
    for (const { path = '', backend } of http?.paths ?? []) {
      table.inner().row('', `${path} `, await backendText(client, namespace, backend));
    }
  }
  if (rules.length === 0) {
    table.row('*', '*', defaultBackend);
  }
  outline.annotations('Annotations', metadata?.annotations);
};

/** A backend and its current endpoints: `web:80 (10.244.0.2:8080)`. */
async function backendText(client: ApiClient, namespace: string, backend: IngressBackend): Promise<string> {
  const { service, resource } = backend;
  if (service === undefined) {
    return `APIGroup: ${resource?.apiGroup ?? '<none>'}, Kind: ${resource?.kind}, Name: ${resource?.name}`;
  }
  const { name = '', number } = service.port ?? {};
  const text = `${service.name}:${number ?? name}`;
  const slices = await orRefusal(listSlices(client, namespace, service.name));
  if (slices instanceof StatusError) {
    return `${text} (<error: ${slices.message}>)`;
  }
  const found = await orRefusal(client.get(resources.services, service.name, { namespace }));
  if (found instanceof StatusError) {
    return `${text} (<error: ${found.message}>)`;
  }
  const port = found.spec?.ports?.findLast((each) =>
    number === undefined ? each.name === name : each.port === number,
  );
  return `${text} (${endpointsText(slices, port?.name ?? '')})`;
}

export const describeIngressClass: Describer<IngressClass> = (ingressClass, outline) => {
  const { controller = '', parameters } = ingressClass.spec ?? {};
  outline.field('Name', ingressClass.metadata?.name);
  describeLabels(outline, ingressClass).field('Controller', controller);
  if (parameters === undefined) {
    return;
  }
  outline.block('Parameters', (inner) => {
    inner.field('APIGroup', parameters.apiGroup).field('Kind', parameters.kind).field('Name', parameters.name);
  });
};

export const describeServiceCidr: Describer<ServiceCIDR> = (range, outline) => {
  const conditions = range.status?.conditions ?? [];
  outline.field('Name', range.metadata?.name);
  describeLabels(outline, range).field('CIDRs', (range.spec?.cidrs ?? []).join(', '));
  if (conditions.length > 0) {
    describeTimedConditions(outline.row('Status:'), conditions);
  }
};

export const describeIpAddress: Describer<IPAddress> = (address, outline) => {
  outline.field('Name', address.metadata?.name);
  describeLabels(outline, address);
  const parent = address.spec?.parentRef;
  if (parent === undefined) {
    return;
  }
  outline.block('Parent Reference', (inner) => {
    inner
      .field('Group', parent.group ?? '')
      .field('Resource', parent.resource)
      .field('Namespace', parent.namespace ?? '')
      .field('Name', parent.name);
  });
};
