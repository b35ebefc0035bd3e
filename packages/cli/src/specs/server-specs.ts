import { join, relative } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { timings } from '@wherry/presets';
import { CLUSTER_DOMAIN, type ClusterConfig, nodeNetwork, type StorePorts, serviceCidrFlag } from '../state/config.ts';
import type { DaemonSpec, Probe } from '../state/daemon-spec.ts';
import type { ExternalEtcd } from '../state/external-etcd.ts';
import { storeToken } from '../state/store-token.ts';
import { apiAddresses, LOOPBACK, publicAddress, serverAddresses } from './addresses.ts';
import type { HostInfo } from './host-info.ts';
import { loopbackKubeletPorts } from './node-specs.ts';

const url = (port: number): string => `https://${LOOPBACK}:${port}`;

/** The daemons that all others depend on: store members, API servers, and the balancer if there are several. */
export function serverSpecs(config: ClusterConfig, layout: ClusterLayout, host: HostInfo): readonly DaemonSpec[] {
  const addresses = serverAddresses(config);
  return [
    ...(config.etcd === undefined ? storeSpecs(config, layout) : []).filter(
      ({ name }) => config.storeMembers?.includes(name) ?? true,
    ),
    ...(addresses.length === 0
      ? [apiserver(config, layout, singleListener(config, host), 0)]
      : addresses.map((address, index) => apiserver(config, layout, balancedListener(config, address), index))),
    ...(addresses.length === 0 ? [] : [balancer(config, layout, addresses)]),
  ];
}

/** The members of the cluster's own store, even if an external etcd is used instead. */
export function storeSpecs(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  return config.ports.stores.map((ports, index) => store(config, ports, layout, index));
}

export const storeName = (index: number): string => `store-${index + 1}`;

function store(config: ClusterConfig, ports: StorePorts, layout: ClusterLayout, index: number): DaemonSpec {
  const all = config.ports.stores;
  const file = (name: string): string => join(layout.pki, 'etcd', name);
  const name = storeName(index);
  // etcd would exit, because it starts before the nodes' bridge has its address.
  const gateway = config.official?.etcd === undefined ? nodeNetwork(config)?.gateway : undefined;
  const metricsHosts = gateway === undefined ? [LOOPBACK] : [LOOPBACK, gateway];
  return {
    name,
    kind: 'store',
    order: index,
    flags: [
      `--name=${name}`,
      `--data-dir=${join(layout.data, name)}`,
      `--listen-client-urls=${url(ports.client)}`,
      `--advertise-client-urls=${url(ports.client)}`,
      `--listen-peer-urls=${url(ports.peer)}`,
      `--initial-advertise-peer-urls=${url(ports.peer)}`,
      `--initial-cluster=${all.map(({ peer }, member) => `${storeName(member)}=${url(peer)}`).join(',')}`,
      `--initial-cluster-token=${storeToken(layout)}`,
      // After a membership change, a member with an empty data directory must join instead of bootstrapping.
      ...(config.storeMembers === undefined ? [] : ['--initial-cluster-state=existing']),
      ...(config.storeQuotaBytes === undefined ? [] : [`--quota-backend-bytes=${config.storeQuotaBytes}`]),
      `--listen-metrics-urls=${metricsHosts.map((host) => `http://${host}:${ports.metrics}`).join()}`,
      `--cert-file=${file('server.crt')}`,
      `--key-file=${file('server.key')}`,
      `--trusted-ca-file=${file('ca.crt')}`,
      `--peer-cert-file=${file('peer.crt')}`,
      `--peer-key-file=${file('peer.key')}`,
      `--peer-trusted-ca-file=${file('ca.crt')}`,
    ],
    files: [file('server.crt'), file('peer.crt'), file('ca.crt')],
    addresses: [`${LOOPBACK}:${ports.client}`, `${LOOPBACK}:${ports.peer}`],
    probe: { scheme: 'http', host: LOOPBACK, port: ports.metrics, leaderMetric: 'etcd_server_is_leader' },
  };
}

/** The path of an API server's audit log. */
export const auditLog = (layout: ClusterLayout, apiserver: string): string =>
  join(layout.logs, `${apiserver}.audit.log`);

/** Where an API server listens. */
interface Listener {
  readonly bind: string;
  readonly port: number;
  /** The address in the endpoints of default/kubernetes. Loopback only if no pod has a network. */
  readonly advertised: string;
  readonly addresses: readonly string[];
}

function singleListener(config: ClusterConfig, host: HostInfo): Listener {
  const gateway = nodeNetwork(config)?.gateway;
  return {
    bind: apiAddresses(config).join(),
    port: config.ports.apiserver,
    advertised: gateway ?? publicAddress(config, host),
    addresses: [LOOPBACK, ...(gateway === undefined ? [] : [gateway])],
  };
}

const balancedListener = (config: ClusterConfig, address: string): Listener => ({
  bind: address,
  port: config.ports.balanced,
  advertised: address,
  addresses: [address],
});

function apiserver(config: ClusterConfig, layout: ClusterLayout, listener: Listener, index: number): DaemonSpec {
  const { ports } = config;
  const file = (name: string): string => join(layout.pki, name);
  const etcd: ExternalEtcd = config.etcd ?? {
    servers: ports.stores.map(({ client }) => url(client)),
    cafile: file('etcd/ca.crt'),
    certfile: file('apiserver-etcd-client.crt'),
    keyfile: file('apiserver-etcd-client.key'),
  };
  const health = (port: number | undefined): string => `https://${LOOPBACK}:${port}/healthz`;
  const name = `apiserver-${index + 1}`;
  const client = healthClient(config, layout);
  const loopbackPorts = loopbackKubeletPorts(config);
  const keys = config.secretsEncryption ? [layout.encryptionConfig] : [];
  return {
    name,
    kind: 'apiserver',
    order: 10 + index,
    flags: [
      `--bind-address=${listener.bind}`,
      `--secure-port=${listener.port}`,
      `--advertise-address=${listener.advertised}`,
      `--audit-policy-file=${layout.auditPolicy}`,
      `--audit-log-path=${auditLog(layout, name)}`,
      '--audit-log-maxsize=32',
      '--audit-log-maxbackup=1',
      ...storeFlags(etcd),
      ...keys.flatMap((path) => [
        `--encryption-provider-config=${path}`,
        '--encryption-provider-config-automatic-reload=true',
      ]),
      `--client-ca-file=${file('ca.crt')}`,
      `--tls-cert-file=${file('apiserver.crt')}`,
      `--tls-private-key-file=${file('apiserver.key')}`,
      // Wherry's API server splits this flag at commas. A daemon runs in the cluster's folder.
      `--service-account-key-file=${layout.folder.includes(',') ? relative(layout.folder, file('sa.pub')) : file('sa.pub')}`,
      `--service-account-signing-key-file=${file('sa.key')}`,
      `--service-account-issuer=https://kubernetes.default.svc.${CLUSTER_DOMAIN}`,
      `--service-cluster-ip-range=${serviceCidrFlag(config)}`,
      ...(config.extraFlags?.apiserver?.['authorization-config'] ? [] : ['--authorization-mode=Node,RBAC']),
      '--enable-bootstrap-token-auth=true',
      `--kubelet-certificate-authority=${file('ca.crt')}`,
      `--kubelet-client-certificate=${file('apiserver-kubelet-client.crt')}`,
      `--kubelet-client-key=${file('apiserver-kubelet-client.key')}`,
      ...(loopbackPorts.length === 0 ? [] : [`--loopback-kubelet-ports=${loopbackPorts.join()}`]),
      // The API server runs outside the pod network, so it reaches pods through their kubelets.
      '--pods-by-kubelet',
      `--proxy-client-cert-file=${file('front-proxy-client.crt')}`,
      `--proxy-client-key-file=${file('front-proxy-client.key')}`,
      `--requestheader-client-ca-file=${file('front-proxy-ca.crt')}`,
      `--scheduler-healthz-url=${health(ports.schedulers[0])}`,
      `--controller-manager-healthz-url=${health(ports.controllerManagers[0])}`,
      ...timings[config.profile].apiserver,
    ],
    files: [
      layout.auditPolicy,
      ...keys,
      ...['apiserver.crt', 'ca.crt', 'apiserver-kubelet-client.crt', 'front-proxy-client.crt', 'sa.pub'].map(file),
      ...[etcd.cafile, etcd.certfile].filter((path) => path !== undefined),
    ],
    addresses: listener.addresses.map((host) => `${host}:${listener.port}`),
    probe: { scheme: 'https', host: listener.addresses[0] ?? LOOPBACK, port: listener.port, ...(client && { client }) },
  };
}

/** The certificate for health checks of API servers, if the user's flags may refuse anonymous ones. */
function healthClient(config: ClusterConfig, layout: ClusterLayout): Probe['client'] {
  const names = Object.keys(config.extraFlags?.apiserver ?? {});
  if (!names.some((name) => /^(anonymous-auth|authentication-config|authorization-)/.test(name))) {
    return undefined;
  }
  const path = join(layout.pki, 'apiserver-kubelet-client');
  return { cert: `${path}.crt`, key: `${path}.key` };
}

function storeFlags({ servers, ...others }: ExternalEtcd): readonly string[] {
  return [
    `--etcd-servers=${servers.join(',')}`,
    ...Object.entries(others).map(([name, value]) => `--etcd-${name}=${value}`),
  ];
}

function balancer(config: ClusterConfig, layout: ClusterLayout, servers: readonly string[]): DaemonSpec {
  const { ports } = config;
  const authority = join(layout.pki, 'ca.crt');
  const client = healthClient(config, layout);
  const gateway = nodeNetwork(config)?.gateway;
  return {
    name: 'balancer',
    kind: 'balancer',
    order: 20,
    flags: [
      `--listen=${apiAddresses(config)
        .map((address) => `${address}:${ports.apiserver}`)
        .join()}`,
      ...servers.map((address) => `--backend=${address}:${ports.balanced}`),
      `--backend-ca-file=${authority}`,
      ...(client ? [`--health-check-cert-file=${client.cert}`, `--health-check-key-file=${client.key}`] : []),
      `--healthz-bind-address=${LOOPBACK}:${ports.balancerHealth}`,
    ],
    files: [authority, ...(client ? [client.cert] : [])],
    addresses: [LOOPBACK, ...(gateway === undefined ? [] : [gateway])].map((host) => `${host}:${ports.apiserver}`),
    probe: { scheme: 'http', host: LOOPBACK, port: ports.balancerHealth },
  };
}
