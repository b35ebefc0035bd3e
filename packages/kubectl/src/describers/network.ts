import { type Endpoints, type Ingress, type IngressBackend, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { type Describer, describeMetadata } from './describer.ts';
import { endpointsText } from './service-endpoints.ts';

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
    }
  });
  outline.row('');
};

export const describeIngress: Describer<Ingress> = async (ingress, outline, { client }) => {
  const { metadata, spec, status } = ingress;
  const namespace = metadata?.namespace ?? '';
  const addresses = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '');
  outline
    .field('Name', metadata?.name)
    .labels('Labels', metadata?.labels)
    .field('Namespace', namespace)
    .field('Address', addresses.join(','))
    .field('Ingress Class', spec?.ingressClassName ?? '<none>')
    .field(
      'Default backend',
      spec?.defaultBackend === undefined ? '<default>' : await backendText(client, namespace, spec.defaultBackend),
    );
  if ((spec?.tls ?? []).length > 0) {
    outline.block('TLS', (inner) => {
      for (const { hosts = [], secretName } of spec?.tls ?? []) {
        inner.row(
          secretName === undefined ? `SNI routes ${hosts.join(',')}` : `${secretName} terminates ${hosts.join(',')}`,
        );
      }
    });
  }
  outline.row('Rules:');
  const rules = outline.inner();
  rules.row('Host', 'Path', 'Backends').row('----', '----', '--------');
  for (const { host = '*', http } of spec?.rules ?? []) {
    rules.row(`${host} `, '');
    for (const { path = '', backend } of http?.paths ?? []) {
      rules.row('', `${path} `, await backendText(client, namespace, backend));
    }
  }
  outline.annotations('Annotations', metadata?.annotations);
};

/** A backend and its current endpoints: `web:80 (10.244.0.2:8080)`. */
async function backendText(
  client: ApiClient,
  namespace: string,
  { service, resource }: IngressBackend,
): Promise<string> {
  if (service === undefined)
    return `APIGroup: ${resource?.apiGroup ?? ''}, Kind: ${resource?.kind}, Name: ${resource?.name}`;
  const { name = '', number } = service.port ?? {};
  const text = `${service.name}:${number ?? name}`;
  const found = await unlessNotFound(client.get(resources.services, service.name, { namespace }));
  if (found === undefined) return `${text} (<error: services "${service.name}" not found>)`;
  const port = found.spec?.ports?.find((candidate) =>
    number === undefined ? candidate.name === name : candidate.port === number,
  );
  if (port === undefined) return `${text} ()`;
  return `${text} (${await endpointsText(client, found, port)})`;
}
