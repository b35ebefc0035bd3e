import {
  type ConfigMap,
  type EndpointSlice,
  type Namespace,
  resources,
  type Secret,
  type Service,
  type ServiceAccount,
  StatusError,
} from '@wherry/api';
import {
  type Describer,
  describeLabels,
  describeMetadata,
  describeTimedConditions,
  orRefusal,
  pairsText,
} from './describer.ts';
import { describeScopes, limitHeading, limitRows } from './limits.ts';
import { sortedEntries } from './outline.ts';
import { endpointsText, listSlices } from './service-endpoints.ts';

const TOKEN_TYPE = 'kubernetes.io/service-account-token';

export const describeService: Describer<Service> = async (service, outline, { client }) => {
  const { metadata, spec, status } = service;
  const slices = await orRefusal(listSlices(client, metadata?.namespace ?? '', metadata?.name ?? ''));
  describeMetadata(outline, service)
    .field('Selector', pairsText(spec?.selector))
    .field('Type', spec?.type)
    .field('IP Family Policy', spec?.ipFamilyPolicy)
    .field('IP Families', spec?.ipFamilies?.join(',') ?? '<none>')
    .field('IP', spec?.clusterIP ?? '')
    .field('IPs', spec?.clusterIPs?.join(',') ?? '<none>')
    .field('External IPs', spec?.externalIPs?.join(','))
    .field('Desired LoadBalancer IP', spec?.loadBalancerIP)
    .field('External Name', spec?.externalName);
  const ingress = (status?.loadBalancer?.ingress ?? []).map(({ ip, ipMode, hostname = '' }) => {
    if (ip === undefined) {
      return hostname;
    }
    return ipMode === undefined ? ip : `${ip} (${ipMode})`;
  });
  if (ingress.length > 0) {
    outline.field('LoadBalancer Ingress', ingress.join(', '));
  }
  for (const port of spec?.ports ?? []) {
    const { name = '<unset>', protocol = 'TCP', nodePort } = port;
    outline
      .row('Port:', name, `${port.port}/${protocol}`)
      .field('TargetPort', `${port.targetPort ?? port.port}/${protocol}`)
      .field('AppProtocol', port.appProtocol);
    if (nodePort !== undefined) {
      outline.row('NodePort:', name, `${nodePort}/${protocol}`);
    }
    outline.field('Endpoints', endpointsText(slices instanceof StatusError ? [] : slices, port.name ?? ''));
  }
  outline
    .field('Session Affinity', spec?.sessionAffinity)
    .field('External Traffic Policy', spec?.externalTrafficPolicy)
    .field('Internal Traffic Policy', spec?.internalTrafficPolicy)
    .field('HealthCheck NodePort', spec?.healthCheckNodePort)
    .field('LoadBalancer Source Ranges', spec?.loadBalancerSourceRanges?.join(','))
    .field('Traffic Distribution', spec?.trafficDistribution);
};

export const describeEndpointSlice: Describer<EndpointSlice> = (slice, outline) => {
  describeMetadata(outline, slice).field('AddressType', slice.addressType);
  const ports = (slice.ports ?? []).map(({ name, port, protocol }) => [
    name || '<unset>',
    port ?? '<unset>',
    protocol ?? 'TCP',
  ]);
  if (ports.length === 0) {
    outline.row('Ports: <unset>');
  } else {
    outline.table('Ports', ['Name', 'Port', 'Protocol'], ports);
  }
  const endpoints = slice.endpoints ?? [];
  if (endpoints.length === 0) {
    outline.row('Endpoints: <none>');
    return;
  }
  outline.block('Endpoints', (inner) => {
    for (const { addresses, conditions, hostname, targetRef, nodeName, zone } of endpoints) {
      inner.field('- Addresses', addresses.join(', ') || '<none>');
      const lines = inner.inner();
      lines.block('Conditions', (block) => {
        block.field('Ready', conditions?.ready ?? '<unset>');
      });
      lines
        .field('Hostname', hostname ?? '<unset>')
        .field('TargetRef', targetRef === undefined ? undefined : `${targetRef.kind}/${targetRef.name}`)
        .field('NodeName', nodeName ?? '<unset>')
        .field('Zone', zone ?? '<unset>');
    }
  });
};

export const describeConfigMap: Describer<ConfigMap> = (configMap, outline) => {
  const { data, binaryData } = configMap;
  describeMetadata(outline, configMap);
  outline.row('').row('Data').row('====');
  for (const [key, value] of sortedEntries(data)) {
    outline.row(`${key}:`).row('----').row(value).row('');
  }
  outline.row('').row('BinaryData').row('====');
  for (const [key, value] of sortedEntries(binaryData)) {
    outline.row(`${key}: ${Buffer.from(value, 'base64').length} bytes`);
  }
  outline.row('');
};

/** Prints only sizes, because descriptions are often shared. */
export const describeSecret: Describer<Secret> = (secret, outline) => {
  describeMetadata(outline, secret);
  outline
    .row('')
    .field('Type', secret.type ?? 'Opaque')
    .row('')
    .row('Data')
    .row('====');
  for (const [key, value] of sortedEntries(secret.data)) {
    const bytes = Buffer.from(value, 'base64');
    // Like kubectl, print a service account token in full: the caller can read the Secret anyway.
    const isToken = key === 'token' && secret.type === TOKEN_TYPE;
    outline.field(key, isToken ? bytes.toString('utf8') : `${bytes.length} bytes`);
  }
};

export const describeServiceAccount: Describer<ServiceAccount> = (account, outline) => {
  const names = (account.imagePullSecrets ?? []).map(({ name = '' }) => name);
  describeMetadata(outline, account).list('Image pull secrets', names);
};

export const describeNamespace: Describer<Namespace> = async (namespace, outline, { client }) => {
  const { name = '' } = namespace.metadata ?? {};
  outline.field('Name', name);
  describeLabels(outline, namespace).field('Status', namespace.status?.phase);
  describeTimedConditions(outline, namespace.status?.conditions);
  const quotas = await client.list(resources.resourcequotas, { namespace: name });
  outline.row('');
  if (quotas.items.length === 0) {
    outline.row('No resource quota.');
  } else {
    outline.row('Resource Quotas');
  }
  for (const quota of quotas.items) {
    const { metadata, status } = quota;
    const inner = outline.inner().field('Name', metadata?.name);
    describeScopes(inner, quota, '*');
    inner.row('Resource', 'Used', 'Hard').row('--------', '---', '---');
    for (const [resource, hard] of sortedEntries(status?.hard)) {
      inner.row(resource, status?.used?.[resource] ?? '0', hard);
    }
  }
  const ranges = await client.list(resources.limitranges, { namespace: name });
  outline.row('');
  if (ranges.items.length === 0) {
    outline.row('No LimitRange resource.');
  } else {
    outline.row('Resource Limits').inner(' ').rows(limitHeading, limitRows(ranges.items));
  }
};
