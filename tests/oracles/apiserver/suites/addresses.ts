import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Suite } from '../cases.ts';

const ips = [
  'fd00::1',
  'FD00::1',
  'fd00:0::0001',
  '::ffff:10.0.0.1',
  '::1',
  '::',
  'fe80::1',
  'fe80::1%eth0',
  'ff02::1',
  '010.0.0.1',
  '1::2::3',
  '[fd00::1]',
  'fd00::1/64',
  'fd00::g',
  '1:2:3:4:5:6:7:8:9',
];
const cidrs = [
  'fd00::/64',
  'FD00::/64',
  'fd00::1/64',
  'fd00:0::/64',
  'fd00::/129',
  'fd00::/064',
  '::/0',
  '::ffff:10.0.0.0/104',
  '010.0.0.0/8',
  '10.0.0.1/8',
  'fd00::',
];

interface Place {
  readonly path: string;
  readonly body: (value: string) => object;
  /** The status to write to the object that `body` created. */
  readonly status?: (value: string) => object;
}

const core = `/api/v1/namespaces/${namespace}`;
const networking = `/apis/networking.k8s.io/v1`;
const policy = (peer: object): object => ({ spec: { podSelector: {}, ingress: [{ from: [peer] }] } });
const containers = [{ name: 'c', image: 'i' }];
const ingress = { spec: { defaultBackend: { service: { name: 'a', port: { number: 80 } } } } };

const ipPlaces: Readonly<Record<string, Place>> = {
  endpoints: {
    path: `${core}/endpoints`,
    body: (ip) => ({ subsets: [{ addresses: [{ ip }], ports: [{ port: 80 }] }] }),
  },
  'IPv6 slice': {
    path: `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`,
    body: (ip) => ({ addressType: 'IPv6', endpoints: [{ addresses: [ip] }] }),
  },
  'IPv4 slice': {
    path: `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`,
    body: (ip) => ({ addressType: 'IPv4', endpoints: [{ addresses: [ip] }] }),
  },
  'host alias': {
    path: `${core}/pods`,
    body: (ip) => ({ spec: { containers, hostAliases: [{ ip, hostnames: ['a'] }] } }),
  },
  'name server': {
    path: `${core}/pods`,
    body: (ip) => ({ spec: { containers, dnsPolicy: 'None', dnsConfig: { nameservers: [ip] } } }),
  },
  'host port': {
    path: `${core}/pods`,
    body: (hostIP) => ({
      spec: { containers: [{ ...containers[0], ports: [{ containerPort: 80, hostPort: 80, hostIP }] }] },
    }),
  },
  "pod's address": {
    path: `${core}/pods`,
    body: () => ({ spec: { containers } }),
    status: (ip) => ({ podIP: ip, podIPs: [{ ip }], hostIP: ip, hostIPs: [{ ip }] }),
  },
  "pod's second address": {
    path: `${core}/pods`,
    body: () => ({ spec: { containers } }),
    status: (ip) => ({ podIP: '10.0.0.9', podIPs: [{ ip: '10.0.0.9' }, { ip }] }),
  },
  'external address': {
    path: `${core}/services`,
    body: (ip) => ({ spec: { ports: [{ port: 80 }], externalIPs: [ip] } }),
  },
  'load balancer': {
    path: `${core}/services`,
    body: () => ({ spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } }),
    status: (ip) => ({ loadBalancer: { ingress: [{ ip, ipMode: 'VIP' }] } }),
  },
  ingress: {
    path: `${networking}/namespaces/${namespace}/ingresses`,
    body: () => ingress,
    status: (ip) => ({ loadBalancer: { ingress: [{ ip }] } }),
  },
  node: {
    path: '/api/v1/nodes',
    body: (address) => ({ status: { addresses: [{ type: 'InternalIP', address }] } }),
  },
};
const cidrPlaces: Readonly<Record<string, Place>> = {
  'policy block': {
    path: `${networking}/namespaces/${namespace}/networkpolicies`,
    body: (cidr) => policy({ ipBlock: { cidr } }),
  },
  'policy exception': {
    path: `${networking}/namespaces/${namespace}/networkpolicies`,
    body: (cidr) => policy({ ipBlock: { cidr: 'fd00::/48', except: [cidr] } }),
  },
  'source range': {
    path: `${core}/services`,
    body: (cidr) => ({ spec: { type: 'LoadBalancer', ports: [{ port: 80 }], loadBalancerSourceRanges: [cidr] } }),
  },
  "node's pods": { path: '/api/v1/nodes', body: (podCIDR) => ({ spec: { podCIDR, podCIDRs: [podCIDR] } }) },
  "node's pods of both families": {
    path: '/api/v1/nodes',
    body: (cidr) => ({ spec: { podCIDR: '10.0.0.0/24', podCIDRs: ['10.0.0.0/24', cidr] } }),
  },
  'service range': { path: `${networking}/servicecidrs`, body: (cidr) => ({ spec: { cidrs: [cidr] } }) },
};

const status = (name: string, told: object): ApiRequest => ({
  method: 'PATCH',
  path: `${core}/pods/${name}/status`,
  headers: { 'content-type': 'application/merge-patch+json' },
  body: { status: told },
});
const ofPod: readonly object[] = [
  { podIP: '10.0.0.1' },
  { podIPs: [{ ip: '10.0.0.2' }] },
  { podIP: '10.0.0.1', podIPs: [{ ip: '10.0.0.2' }] },
  { podIPs: [{ ip: '10.0.0.1' }, { ip: 'fd00::1' }] },
  { podIP: 'fd00::1' },
  { podIP: null },
  { podIPs: null },
  { hostIP: '10.0.0.1' },
  { hostIPs: [{ ip: '10.0.0.1' }, { ip: 'fd00::1' }] },
  { hostIP: '10.0.0.1', hostIPs: [{ ip: 'fd00::1' }, { ip: '10.0.0.1' }] },
];
const ofNode: readonly object[] = [
  { podCIDR: '10.0.0.0/24' },
  { podCIDRs: ['10.0.0.0/24'] },
  { podCIDR: '10.0.0.0/24', podCIDRs: ['fd00::/64', '10.0.0.0/24'] },
  { podCIDR: 'fd00::/64', podCIDRs: ['10.0.0.0/24', 'fd00::/64'] },
];

/** Pairs of a singular field and its list form, of which a client may set only one. */
function* halves(): Iterable<Case> {
  for (const told of ofPod) {
    const name = `halves-${ofPod.indexOf(told)}`;
    const remove = { method: 'DELETE', path: `${core}/pods/${name}?gracePeriodSeconds=0` };
    const create = { method: 'POST', path: `${core}/pods`, body: { metadata: { name }, spec: { containers } } };
    const before = { podIP: '10.0.0.9', podIPs: [{ ip: '10.0.0.9' }, { ip: 'fd00::9' }] };
    const steps = [create, status(name, told), status(name, before), status(name, told), remove];
    yield { name: `pod with ${JSON.stringify(told)}`, before: [remove], steps };
  }
  for (const spec of ofNode) {
    const name = `halves-${ofNode.indexOf(spec)}`;
    const remove = { method: 'DELETE', path: `/api/v1/nodes/${name}` };
    const create = { method: 'POST', path: '/api/v1/nodes', body: { metadata: { name }, spec } };
    yield { name: `node with ${JSON.stringify(spec)}`, before: [remove], steps: [create, remove] };
  }
}

function* at(places: Readonly<Record<string, Place>>, values: readonly string[], prefix: string): Iterable<Case> {
  let count = 0;
  for (const [place, { path, body, status }] of Object.entries(places)) {
    for (const value of values) {
      const name = `${prefix}-${count++}`;
      const own = `${path}/${name}`;
      const remove = { method: 'DELETE', path: `${own}?gracePeriodSeconds=0` };
      const create = { method: 'POST', path, body: { metadata: { name }, ...body(value) } };
      const headers = { 'content-type': 'application/merge-patch+json' };
      const tell = { method: 'PATCH', path: `${own}/status`, headers, body: { status: status?.(value) } };
      yield {
        name: `${place} ${value}`,
        before: [remove],
        steps: [create, ...(status === undefined ? [] : [tell]), remove],
      };
    }
  }
}

/** IP addresses in every notation, in every field that takes one. */
export const addresses: Suite = {
  *cases(): Iterable<Case> {
    yield* halves();
    yield* at(ipPlaces, ips, 'ip');
    yield* at(cidrPlaces, cidrs, 'cidr');
    const path = `${networking}/ipaddresses`;
    for (const name of ips.filter((ip) => !/[%/]/.test(ip))) {
      const body = { metadata: { name }, spec: { parentRef: { resource: 'services', name: 'a' } } };
      const remove = { method: 'DELETE', path: `${path}/${encodeURIComponent(name)}` };
      yield { name: `IPAddress ${name}`, before: [remove], steps: [{ method: 'POST', path, body }, remove] };
    }
  },
};
