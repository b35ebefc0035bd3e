// Upstream: k8s.io/kubectl/pkg/cmd/create/create_service.go and create_ingress.go.
import type { ApiObject, IngressBackend } from '@wherry/api';
import { intOrString, parseInteger } from '../../command-line/integers.ts';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';

interface ServiceFlags {
  readonly tcp?: readonly string[];
  readonly clusterip?: string;
  readonly nodePort?: string;
  readonly externalName?: string;
}

export const clusterIp = (name: string, flags: ServiceFlags): ApiObject => {
  return service(name, 'ClusterIP', flags, flags.clusterip === undefined ? {} : { clusterIP: flags.clusterip });
};
export const nodePort = (name: string, flags: ServiceFlags): ApiObject => service(name, 'NodePort', flags, {});
export const loadBalancer = (name: string, flags: ServiceFlags): ApiObject => service(name, 'LoadBalancer', flags, {});
export const externalName = (name: string, flags: ServiceFlags): ApiObject =>
  service(name, 'ExternalName', flags, { externalName: flags.externalName });

function service(
  name: string,
  type: string,
  flags: ServiceFlags,
  extraSpec: Readonly<Record<string, unknown>>,
): ApiObject {
  if (flags.tcp === undefined && flags.clusterip !== 'None' && type !== 'ExternalName') {
    throw new CommandError('at least one tcp port specifier must be provided');
  }
  const ports = (flags.tcp ?? []).map((text) => {
    const [port = '', target = port] = text.split(':');
    return {
      name: text.replace(':', '-'),
      port: parseInteger('--tcp', port),
      protocol: 'TCP',
      targetPort: intOrString(target),
      ...(flags.nodePort === undefined ? {} : { nodePort: parseInteger('--node-port', flags.nodePort) }),
    };
  });
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, labels: { app: name } },
    spec: { type, selector: { app: name }, ...(ports.length === 0 ? {} : { ports }), ...extraSpec },
  } as ApiObject;
}

interface IngressFlags {
  readonly rule?: readonly string[];
  readonly class?: string;
  readonly defaultBackend?: string;
  readonly annotation?: readonly string[];
}

interface Rule {
  readonly host: string;
  readonly path: string;
  readonly pathType: 'Exact' | 'Prefix';
  readonly backend: IngressBackend;
  /** Undefined for no TLS; empty for the ingress controller's default certificate. */
  readonly secret: string | undefined;
}

export function ingress(name: string, flags: IngressFlags): ApiObject {
  if (flags.rule === undefined && flags.defaultBackend === undefined) {
    throw new CommandError(
      'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
    );
  }
  const rules = (flags.rule ?? []).map(parseRule);
  const hosts = [...Map.groupBy(rules, ({ host }) => host)];
  const secured = rules.filter(({ secret }) => secret !== undefined);
  const tls = [...Map.groupBy(secured, ({ secret }) => secret)]
    .map(([secretName, members]) => ({
      secretName,
      hosts: [...new Set(members.map(({ host }) => host).filter((host) => host !== ''))],
    }))
    .filter(({ secretName, hosts }) => secretName !== '' || hosts.length > 0);
  const spec = {
    ...(flags.class === undefined ? {} : { ingressClassName: flags.class }),
    ...(flags.defaultBackend === undefined ? {} : { defaultBackend: parseBackend(flags.defaultBackend) }),
    rules: hosts.map(([host, hostRules]) => ({
      ...(host === '' ? {} : { host }),
      http: { paths: hostRules.map(({ path, pathType, backend }) => ({ path, pathType, backend })) },
    })),
    ...(tls.length === 0 ? {} : { tls }),
  };
  const annotations = parseLabelPairs(flags.annotation ?? []);
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name, ...(Object.keys(annotations).length === 0 ? {} : { annotations }) },
    spec,
  } as ApiObject;
}

function parseRule(text: string): Rule {
  const found = /^([^/]*)(\/[^=]*)=([^,]+)(?:,tls(?:=(.*))?)?$/.exec(text);
  if (found === null) {
    throw new CommandError(`rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
  }
  const [, host = '', path = '', target = '', secret = ''] = found;
  return {
    host,
    path: path.replace(/\*$/, ''),
    pathType: path.endsWith('*') ? 'Prefix' : 'Exact',
    backend: parseBackend(target),
    secret: /,tls(=|$)/.test(text) ? secret : undefined,
  };
}

function parseBackend(text: string): IngressBackend {
  const [name = '', port = ''] = text.split(':');
  if (name === '' || port === '') {
    throw new CommandError(`backend ${text} should be in format service:port`);
  }
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}
