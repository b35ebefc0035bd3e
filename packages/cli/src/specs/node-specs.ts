import { join, relative } from 'node:path';
import { bootIdFile, type ClusterLayout, containerdFiles } from '@wherry/clusters/home';
import { nodeServingName } from '@wherry/pki';
import { timings } from '@wherry/presets';
import { anchorName } from '../nodes/anchor-name.ts';
import {
  CLUSTER_DOMAIN,
  type ClusterConfig,
  clusterCidrFlag,
  dnsIp,
  nodeAddresses,
  nodeNames,
} from '../state/config.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { configOverrides } from '../state/extra-flags.ts';
import { kubeconfigFile, LOOPBACK } from './addresses.ts';
import { containerdSpec } from './containerd.ts';
import type { HostInfo } from './host-info.ts';
import { sharesAllFiles } from './mounts.ts';

/** Position of the first node daemon in listings. */
const ORDER = 100;

export function nodeSpecs(config: ClusterConfig, layout: ClusterLayout, host: HostInfo): readonly DaemonSpec[] {
  return nodeNames(config)
    .map((name, index) => nodeEndpoint(config, name, index))
    .flatMap((node) => [
      ...(config.runtime === 'containerd' ? [containerdSpec(layout, node.name, node.address, node.order - 0.5)] : []),
      kubelet(config, layout, host, node),
      ...proxies(config, layout, node),
    ]);
}

export const KUBELET_PORT = 10250;
export const KUBELET_HEALTH_PORT = 10248;
export const PROXY_HEALTH_PORT = 10256;
export const PROXY_METRICS_PORT = 10249;

/** A developer's disk is usually mostly full, so a kubelet evicts only when it is nearly out of space. */
export const evictionThresholds = { 'memory.available': '100Mi', 'nodefs.available': '1%', 'nodefs.inodesFree': '1%' };

/** Where a node listens: on its own address or, with the hollow runtime, on its own ports of this host. */
interface NodeEndpoint {
  readonly name: string;
  readonly order: number;
  readonly isVirtual: boolean;
  readonly address: string;
  /** `address`, plus that of the other IP family in a dual-stack cluster. */
  readonly addresses: readonly string[];
  readonly bind: string;
  readonly port: number;
  readonly healthPort: number;
}

function nodeEndpoint(config: ClusterConfig, name: string, index: number): NodeEndpoint {
  const node = { name, order: ORDER + 2 * index };
  const addresses = nodeAddresses(config, index);
  const [address] = addresses;
  if (address !== undefined) {
    const listener = { bind: '0.0.0.0', port: KUBELET_PORT, healthPort: KUBELET_HEALTH_PORT };
    return { ...node, isVirtual: true, address, addresses, ...listener };
  }
  const port = config.ports.hollowNodes + 2 * index;
  const listener = { bind: LOOPBACK, port, healthPort: port + 1 };
  return { ...node, isVirtual: false, address: LOOPBACK, addresses: [LOOPBACK], ...listener };
}

/** The ports of the kubelets that listen on 127.0.0.1, which are those of the hollow runtime. */
export function loopbackKubeletPorts(config: ClusterConfig): readonly number[] {
  const nodes = nodeNames(config).map((name, index) => nodeEndpoint(config, name, index));
  return nodes.filter(({ isVirtual }) => !isVirtual).map(({ port }) => port);
}

function kubelet(config: ClusterConfig, layout: ClusterLayout, host: HostInfo, node: NodeEndpoint): DaemonSpec {
  const kubeconfig = kubeconfigFile(layout, node.name);
  const file = (name: string): string => join(layout.pki, name);
  const isCri = config.runtime === 'containerd';
  const serving = file(nodeServingName(node.name));
  // A virtual node has a loopback of its own, which this host cannot reach.
  const socket = join(layout.run, `kubelet-${node.name}.healthz.sock`);
  return {
    name: `kubelet-${node.name}`,
    kind: 'kubelet',
    order: node.order,
    node: node.name,
    ...(node.isVirtual ? { namespace: node.name } : {}),
    flags: [
      `--kubeconfig=${kubeconfig}`,
      `--hostname-override=${node.name}`,
      `--node-ip=${node.addresses.join()}`,
      `--root-dir=${join(layout.data, node.name)}`,
      `--runtime=${isCri ? 'cri' : config.runtime}`,
      ...(config.hollowReason === undefined ? [] : ['--engine-missing=true']),
      ...(isCri || host.isInContainer ? ['--suggest-image-load=true'] : []),
      ...(node.isVirtual
        ? [
            `--container-runtime-endpoint=${isCri ? `unix://${containerdFiles(layout, node.name).socket}` : host.dockerHost}`,
            `--node-log-dir=${join(layout.data, node.name, 'log')}`,
            `--pod-logs-dir=${join(layout.data, node.name, 'log', 'pods')}`,
            ...hostPathFlags(config, layout, node.name),
            `--boot-id-file=${bootIdFile(layout, node.name)}`,
            `--cni-conf-dir=${layout.cni}`,
            `--node-container=${anchorName(config.name, node.name)}`,
            `--cluster-cidr=${clusterCidrFlag(config)}`,
            '--network-policy-wait=30s',
          ]
        : []),
      `--cluster-name=${config.name}`,
      `--cluster-dns=${dnsIp(config)}`,
      `--cluster-domain=${CLUSTER_DOMAIN}`,
      `--client-ca-file=${file('ca.crt')}`,
      `--tls-cert-file=${serving}.crt`,
      `--tls-private-key-file=${serving}.key`,
      `--address=${node.bind}`,
      `--port=${node.port}`,
      `--healthz-bind-address=${LOOPBACK}`,
      `--healthz-port=${node.healthPort}`,
      ...(node.isVirtual ? [`--healthz-socket=${socket}`] : []),
      `--capacity-divisor=${config.nodes}`,
      `--pod-manifest-path=${manifestsFolder(layout, node.name)}`,
      `--eviction-hard=${Object.entries(evictionThresholds).map((threshold) => threshold.join('<'))}`,
      ...timings[config.profile].kubelet,
      ...configOverrides(Object.keys(config.extraFlags?.kubelet ?? {})),
    ],
    files: [kubeconfig, `${serving}.crt`, file('ca.crt')],
    addresses: [`${node.address}:${node.port}`],
    probe: { scheme: 'http', host: LOOPBACK, port: node.healthPort, ...(node.isVirtual && { socket }) },
  };
}

function hostPathFlags({ mounts = [] }: ClusterConfig, layout: ClusterLayout, node: string): readonly string[] {
  if (sharesAllFiles(mounts)) {
    return [];
  }
  // The kubelet splits its lists at commas, which the cluster's folder may have.
  const ofCluster = [join(layout.data, 'local-path'), layout.cni].map((path) =>
    relative(join(layout.data, node), path),
  );
  return [
    '--own-host-paths=true',
    `--cluster-dirs=${ofCluster.join()}`,
    ...(mounts.length === 0 ? [] : [`--shared-dirs=${mounts.map(({ folder, path }) => `${folder}:${path}`).join()}`]),
  ];
}

/** Nodes of the hollow runtime have no proxy, because their pods receive no traffic. */
function proxies(config: ClusterConfig, layout: ClusterLayout, node: NodeEndpoint): readonly DaemonSpec[] {
  if (!node.isVirtual) {
    return [];
  }
  const kubeconfig = kubeconfigFile(layout, 'proxy');
  return [
    {
      name: `proxy-${node.name}`,
      kind: 'proxy',
      order: node.order + 1,
      node: node.name,
      namespace: node.name,
      flags: [
        `--kubeconfig=${kubeconfig}`,
        `--hostname-override=${node.name}`,
        `--cluster-cidr=${clusterCidrFlag(config)}`,
        `--healthz-bind-address=${node.bind}:${PROXY_HEALTH_PORT}`,
        `--metrics-bind-address=${node.bind}:${PROXY_METRICS_PORT}`,
      ],
      files: [kubeconfig],
      addresses: [`${node.address}:${PROXY_HEALTH_PORT}`],
      probe: { scheme: 'http', host: node.address, port: PROXY_HEALTH_PORT },
    },
  ];
}

/** Where a node's kubelet reads its static pods. */
export function manifestsFolder(layout: ClusterLayout, node: string): string {
  return join(layout.data, node, 'manifests');
}
