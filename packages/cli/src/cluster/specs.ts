import { join } from 'node:path';
import { formatHostPort } from '@wherry/formats';
import type { DaemonSpec } from '../daemons/spec.ts';
import {
  type ClusterConfig,
  clusterCidrsOf,
  clusterDomain,
  nodeNames,
  nodeNetwork,
  nodeNetworks,
  serviceCidrsOf,
} from './config.ts';
import { withExtraFlags } from './extra-flags.ts';
import { hollowSpecs } from './hollow-nodes.ts';
import type { HostPlace } from './host-place.ts';
import type { ClusterLayout } from './layout.ts';
import { nodeSpecs } from './node-specs.ts';
import { kubeconfigFile, LOOPBACK, publicAddress } from './places.ts';
import { publisherSpecs } from './published-ports.ts';
import { serverSpecs } from './server-specs.ts';
import { loadBalancerCidrs } from './subnet.ts';
import { timings } from './timings.ts';

/** Every process that the cluster consists of, with its whole command line. Nothing here depends on what runs already. */
export function daemonSpecs(config: ClusterConfig, layout: ClusterLayout, host: HostPlace): readonly DaemonSpec[] {
  const { schedulers, controllerManagers } = config.ports;
  const specs = [
    ...serverSpecs(config, layout, host),
    ...schedulers.map((port, index) => scheduler(config, layout, port, index)),
    ...controllerManagers.map((port, index) => controllerManager(config, layout, port, index)),
    ...dns(config, layout),
    ...metricsServer(config, layout, host),
    ...localPath(config, layout),
    ...ingress(config, layout),
    ...verticalPodAutoscaler(config, layout),
    ...publisherSpecs(config),
    ...nodeSpecs(config, layout, host),
    ...hollowSpecs(config, layout, host),
  ].map((spec) => withExtraFlags(spec, config.extraFlags));
  if (config.faultInjection !== true) return specs;
  return specs.map((spec) => {
    const flag = `--enable-fault-injection=${faultSocket(layout, spec.name)}`;
    return { ...spec, flags: [...spec.flags, flag] };
  });
}

/** Where a daemon is told to fail. */
export const faultSocket = (layout: ClusterLayout, daemon: string): string => join(layout.run, `${daemon}.sock`);

/** Whether the others are clients of it. */
export function isServer(spec: DaemonSpec): boolean {
  return spec.kind === 'store' || spec.kind === 'apiserver' || spec.name === 'balancer';
}

const leaderMetric = 'leader_election_master_status';

function scheduler(config: ClusterConfig, layout: ClusterLayout, port: number, index: number): DaemonSpec {
  const kubeconfig = kubeconfigFile(layout, 'scheduler');
  const file = (name: string): string => join(layout.pki, name);
  return {
    name: `scheduler-${index + 1}`,
    kind: 'scheduler',
    order: 30 + index,
    flags: [
      `--kubeconfig=${kubeconfig}`,
      `--bind-address=${LOOPBACK}`,
      `--secure-port=${port}`,
      `--tls-cert-file=${file('scheduler.crt')}`,
      `--tls-private-key-file=${file('scheduler.key')}`,
      `--client-ca-file=${file('ca.crt')}`,
      '--leader-elect=true',
      ...timings[config.profile].leaderElection,
    ],
    files: [kubeconfig, file('scheduler.crt'), file('ca.crt')],
    addresses: [`${LOOPBACK}:${port}`],
    probe: { scheme: 'https', host: LOOPBACK, port, leaderMetric },
  };
}

function controllerManager(config: ClusterConfig, layout: ClusterLayout, port: number, index: number): DaemonSpec {
  const kubeconfig = kubeconfigFile(layout, 'controller-manager');
  const file = (name: string): string => join(layout.pki, name);
  const networks = nodeNetworks(config);
  return {
    name: `controller-manager-${index + 1}`,
    kind: 'controller-manager',
    order: 40 + index,
    flags: [
      `--kubeconfig=${kubeconfig}`,
      `--bind-address=${LOOPBACK}`,
      `--secure-port=${port}`,
      '--leader-elect=true',
      '--controllers=*,bootstrapsigner,tokencleaner',
      '--allocate-node-cidrs=true',
      `--cluster-cidr=${clusterCidrsOf(config)}`,
      ...(config.ipv6 === undefined
        ? ['--node-cidr-mask-size=24']
        : ['--node-cidr-mask-size-ipv4=24', '--node-cidr-mask-size-ipv6=64']),
      `--service-cluster-ip-range=${serviceCidrsOf(config)}`,
      ...(networks.length === 0
        ? []
        : ['--configure-cloud-routes=true', `--load-balancer-cidrs=${networks.flatMap(loadBalancerCidrs).join()}`]),
      `--root-ca-file=${file('ca.crt')}`,
      `--service-account-private-key-file=${file('sa.key')}`,
      `--cluster-signing-cert-file=${file('ca.crt')}`,
      `--cluster-signing-key-file=${file('ca.key')}`,
      ...timings[config.profile].leaderElection,
      ...timings[config.profile].controllerManager,
    ],
    files: [kubeconfig, file('ca.crt'), file('sa.pub')],
    addresses: [`${LOOPBACK}:${port}`],
    probe: { scheme: 'http', host: LOOPBACK, port, leaderMetric },
  };
}

/** For pods, so there is none where no pod has a network. Each enters itself into the endpoints of their one Service. */
function dns(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const addresses = nodeNetworks(config).map(({ gateway }) => gateway);
  if (addresses.length === 0) return [];
  const { dns: first, dnsHealth, moreDns = [] } = config.ports;
  const kubeconfig = kubeconfigFile(layout, 'dns');
  return [{ port: first, health: dnsHealth }, ...moreDns].slice(0, config.dns ?? 1).map(({ port, health }, index) => ({
    name: index === 0 ? 'dns' : `dns-${index + 1}`,
    kind: 'dns',
    order: 50 + index / 10,
    flags: [
      `--kubeconfig=${kubeconfig}`,
      `--bind-address=${addresses.join()}`,
      `--port=${port}`,
      `--cluster-domain=${clusterDomain}`,
      `--healthz-bind-address=${LOOPBACK}:${health}`,
      ...(index === 0 ? [] : [`--publish-name=kube-dns-wherry-${index + 1}`]),
    ],
    files: [kubeconfig],
    addresses: addresses.map((address) => formatHostPort(address, port)),
    probe: { scheme: 'http', host: LOOPBACK, port: health },
  }));
}

/** Nodes that are asked every 15 s; more take upstream's default, for each costs a TLS handshake. */
const oftenAskedMax = 100;

/** Where there are nodes. */
function metricsServer(config: ClusterConfig, layout: ClusterLayout, host: HostPlace): readonly DaemonSpec[] {
  const address = nodeNetwork(config)?.gateway ?? publicAddress(config, host);
  const nodes = config.nodes + (config.hollowNodes ?? 0);
  const port = config.ports.metricsServer;
  if (nodes === 0 || port === undefined) return [];
  const kubeconfig = kubeconfigFile(layout, 'metrics-server');
  const file = (name: string): string => join(layout.pki, name);
  return [
    {
      name: 'metrics-server',
      kind: 'metrics-server',
      order: 55,
      flags: [
        `--kubeconfig=${kubeconfig}`,
        `--bind-address=${address}`,
        `--secure-port=${port}`,
        `--tls-cert-file=${file('metrics-server.crt')}`,
        `--tls-private-key-file=${file('metrics-server.key')}`,
        ...(nodes > oftenAskedMax ? ['--metric-resolution=60s'] : timings[config.profile].metricsServer),
      ],
      files: [kubeconfig, file('metrics-server.crt')],
      addresses: [`${address}:${port}`],
      probe: { scheme: 'https', host: address, port },
    },
  ];
}

/**
 * Volumes out of directories: the nodes of this cluster all see this host's files. Claims on hollow nodes get some too, or
 * their pods would wait for ever.
 */
function localPath(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const port = config.ports.localPath;
  if (port === undefined || (config.nodes === 0 && config.hollowNodes === undefined)) return [];
  const kubeconfig = kubeconfigFile(layout, 'local-path');
  return [
    {
      name: 'local-path',
      kind: 'local-path',
      order: 60,
      flags: [
        `--kubeconfig=${kubeconfig}`,
        `--path=${join(layout.data, 'local-path')}`,
        ...(config.hollowNodes === undefined ? [`--nodes=${nodeNames(config).join()}`] : []),
        `--healthz-port=${port}`,
      ],
      files: [kubeconfig],
      addresses: [`${LOOPBACK}:${port}`],
      probe: { scheme: 'http', host: LOOPBACK, port },
    },
  ];
}

/** At the addresses by which nodes know this host, where its usual ports are free for it in every cluster. */
function ingress(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const addresses = nodeNetworks(config).map(({ gateway }) => gateway);
  const ports = config.ports.ingress;
  if (addresses.length === 0 || ports === undefined) return [];
  const kubeconfig = kubeconfigFile(layout, 'ingress');
  return [
    {
      name: 'ingress',
      kind: 'ingress',
      order: 65,
      flags: [
        `--kubeconfig=${kubeconfig}`,
        `--bind-address=${addresses.join()}`,
        `--http-port=${ports.http}`,
        `--https-port=${ports.https}`,
        `--healthz-bind-address=${LOOPBACK}:${ports.health}`,
      ],
      files: [kubeconfig],
      addresses: addresses.flatMap((address) => [ports.http, ports.https].map((port) => formatHostPort(address, port))),
      probe: { scheme: 'http', host: LOOPBACK, port: ports.health },
    },
  ];
}

/** Only where it is asked for. API servers ask it about new pods, and all of them are on this host. */
function verticalPodAutoscaler(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const port = config.ports.verticalPodAutoscaler;
  if (config.verticalPodAutoscaler !== true || port === undefined) return [];
  const kubeconfig = kubeconfigFile(layout, 'vertical-pod-autoscaler');
  const file = (name: string): string => join(layout.pki, name);
  return [
    {
      name: 'vertical-pod-autoscaler',
      kind: 'vertical-pod-autoscaler',
      order: 70,
      flags: [
        `--kubeconfig=${kubeconfig}`,
        `--bind-address=${LOOPBACK}`,
        `--port=${port}`,
        `--tls-cert-file=${file('vertical-pod-autoscaler.crt')}`,
        `--tls-private-key=${file('vertical-pod-autoscaler.key')}`,
        `--client-ca-file=${file('ca.crt')}`,
        ...timings[config.profile].verticalPodAutoscaler,
      ],
      files: [kubeconfig, file('vertical-pod-autoscaler.crt'), file('ca.crt')],
      addresses: [`${LOOPBACK}:${port}`],
      probe: { scheme: 'https', host: LOOPBACK, port },
    },
  ];
}
