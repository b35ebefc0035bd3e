import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { formatHostPort } from '@wherry/formats';
import { bugs, failureFlagsFor, scrapeFlags, timings } from '@wherry/presets';
import {
  CLUSTER_DOMAIN,
  type ClusterConfig,
  clusterCidrFlag,
  nodeNames,
  nodeNetwork,
  nodeNetworks,
  serviceCidrFlag,
} from '../state/config.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { withExtraFlags } from '../state/extra-flags.ts';
import { faultsFolder } from '../state/fault-records.ts';
import { loadBalancerCidrs } from '../state/ranges/subnet.ts';
import { kubeconfigFile, LOOPBACK, publicAddress } from './addresses.ts';
import { hollowSpecs } from './hollow-nodes.ts';
import type { HostInfo } from './host-info.ts';
import { nodeSpecs } from './node-specs.ts';
import { withOfficialProgram } from './official-specs.ts';
import { publisherSpecs } from './published-ports.ts';
import { serverSpecs } from './server-specs.ts';

/** Every daemon of the cluster with its full command line. The result does not depend on what is running. */
export function daemonSpecs(config: ClusterConfig, layout: ClusterLayout, host: HostInfo): readonly DaemonSpec[] {
  const schedulers = config.ports.schedulers.slice(0, config.schedulers);
  const controllerManagers = config.ports.controllerManagers.slice(0, config.controllerManagers);
  const specs = [
    ...serverSpecs(config, layout, host),
    ...schedulers.map((port, index) => scheduler(config, layout, port, index)),
    ...controllerManagers.map((port, index) => controllerManager(config, layout, host, port, index)),
    ...dns(config, layout),
    ...metricsServer(config, layout, host),
    ...localPath(config, layout),
    ...ingress(config, layout),
    ...verticalPodAutoscaler(config, layout),
    ...publisherSpecs(config, layout),
    ...nodeSpecs(config, layout, host),
    ...hollowSpecs(config, layout, host),
  ]
    .filter(({ kind }) => !config.disabled?.some((addon) => addon === kind))
    .flatMap((spec) => withOfficialProgram(spec, config, layout))
    .map((spec) => withFailureMode(spec, config))
    .map((spec) => withExtraFlags(spec, config.extraFlags));
  if (config.faultInjection !== true) {
    return specs;
  }
  return specs.map((spec) => {
    if (!isOwnProgram(spec)) {
      return spec;
    }
    const flags = [
      `--enable-fault-injection=${faultSocket(layout, spec.name)}`,
      `--fault-records=${faultsFolder(layout)}`,
    ];
    const own = bugs.filter(({ name, daemon }) => daemon === spec.kind && config.bugs?.includes(name));
    return { ...spec, flags: [...spec.flags, ...flags, ...own.map(({ name }) => `--bug=${name}`)] };
  });
}

export const isOwnProgram = (spec: DaemonSpec): boolean => spec.official === undefined && spec.kind !== 'containerd';

function withFailureMode(spec: DaemonSpec, config: ClusterConfig): DaemonSpec {
  return isOwnProgram(spec) ? { ...spec, flags: [...spec.flags, ...failureFlagsFor(spec.kind, config)] } : spec;
}

/** The Unix socket of a daemon's fault injection API. */
export const faultSocket = (layout: ClusterLayout, daemon: string): string => join(layout.run, `${daemon}.sock`);

/** Whether other daemons need this one to reach the API. */
export function isServer(spec: DaemonSpec): boolean {
  return spec.kind === 'store' || spec.kind === 'apiserver' || spec.name === 'balancer';
}

const LEADER_METRIC = 'leader_election_master_status';

/**
 * The port of a scheduler or controller-manager: on loopback, and for pods on the nodes' gateway. Both kinds serve with
 * the scheduler's certificate.
 */
function securePort(
  config: ClusterConfig,
  layout: ClusterLayout,
  kind: 'scheduler' | 'controller-manager',
  port: number,
) {
  const kubeconfig = kubeconfigFile(layout, kind);
  const file = (name: string): string => join(layout.pki, name);
  const gateway = nodeNetwork(config)?.gateway;
  const hosts = gateway === undefined ? [LOOPBACK] : [LOOPBACK, gateway];
  return {
    flags: [
      `--kubeconfig=${kubeconfig}`,
      `--bind-address=${hosts.join()}`,
      `--secure-port=${port}`,
      `--tls-cert-file=${file('scheduler.crt')}`,
      `--tls-private-key-file=${file('scheduler.key')}`,
      `--client-ca-file=${file('ca.crt')}`,
      // An address of the user's own has always been open to anyone, also over plain HTTP.
      ...(config.extraFlags?.[kind]?.['bind-address'] ? [] : [`--authorization-kubeconfig=${kubeconfig}`]),
    ],
    files: [kubeconfig, file('scheduler.crt'), file('ca.crt')],
    addresses: [`${LOOPBACK}:${port}`],
    probe: { scheme: 'https', host: LOOPBACK, port, leaderMetric: LEADER_METRIC },
  } as const;
}

function scheduler(config: ClusterConfig, layout: ClusterLayout, port: number, index: number): DaemonSpec {
  const served = securePort(config, layout, 'scheduler', port);
  return {
    ...served,
    name: `scheduler-${index + 1}`,
    kind: 'scheduler',
    order: 30 + index,
    flags: [...served.flags, '--leader-elect=true', ...timings[config.profile].leaderElection],
  };
}

function controllerManager(
  config: ClusterConfig,
  layout: ClusterLayout,
  host: HostInfo,
  port: number,
  index: number,
): DaemonSpec {
  const file = (name: string): string => join(layout.pki, name);
  const networks = nodeNetworks(config);
  const served = securePort(config, layout, 'controller-manager', port);
  return {
    ...served,
    name: `controller-manager-${index + 1}`,
    kind: 'controller-manager',
    order: 40 + index,
    flags: [
      ...served.flags,
      '--leader-elect=true',
      '--controllers=*,bootstrapsigner,tokencleaner',
      ...(config.controllerAccounts ? ['--use-service-account-credentials=true'] : []),
      '--allocate-node-cidrs=true',
      `--cluster-cidr=${clusterCidrFlag(config)}`,
      ...(config.ipv6 === undefined
        ? ['--node-cidr-mask-size=24']
        : ['--node-cidr-mask-size-ipv4=24', '--node-cidr-mask-size-ipv6=64']),
      `--service-cluster-ip-range=${serviceCidrFlag(config)}`,
      ...(networks.length === 0
        ? []
        : ['--configure-cloud-routes=true', `--load-balancer-cidrs=${networks.flatMap(loadBalancerCidrs).join()}`]),
      `--cluster-name=${config.name}`,
      `--local-machines=${networks.length === 0 ? layout.data : host.dockerHost}`,
      `--root-ca-file=${file('ca.crt')}`,
      `--service-account-private-key-file=${file('sa.key')}`,
      `--cluster-signing-cert-file=${file('ca.crt')}`,
      `--cluster-signing-key-file=${file('ca.key')}`,
      ...timings[config.profile].leaderElection,
      ...timings[config.profile].controllerManager,
    ],
    files: [...served.files, file('sa.pub')],
  };
}

/** DNS runs only if pods have a network. Each server adds itself to the endpoints of the kube-dns Service. */
function dns(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const addresses = nodeNetworks(config).map(({ gateway }) => gateway);
  if (addresses.length === 0) {
    return [];
  }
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
      `--cluster-domain=${CLUSTER_DOMAIN}`,
      `--healthz-bind-address=${LOOPBACK}:${health}`,
      `--metrics-port=${health}`,
      ...(index === 0 ? [] : [`--publish-name=kube-dns-wherry-${index + 1}`]),
    ],
    files: [kubeconfig],
    addresses: addresses.map((address) => formatHostPort(address, port)),
    probe: { scheme: 'http', host: LOOPBACK, port: health },
  }));
}

/** Runs only if the cluster has nodes. */
function metricsServer(config: ClusterConfig, layout: ClusterLayout, host: HostInfo): readonly DaemonSpec[] {
  const address = nodeNetwork(config)?.gateway ?? publicAddress(config, host);
  const nodes = config.nodes + (config.hollowNodes ?? 0);
  const port = config.ports.metricsServer;
  if (nodes === 0) {
    return [];
  }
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
        ...scrapeFlags(nodes, config.profile),
      ],
      files: [kubeconfig, file('metrics-server.crt')],
      addresses: [`${address}:${port}`],
      probe: { scheme: 'https', host: address, port },
    },
  ];
}

/**
 * Provisions volumes as directories, which all nodes can see because they share this host. It also serves hollow nodes,
 * whose pods would otherwise stay Pending.
 */
function localPath(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const port = config.ports.localPath;
  if (config.nodes === 0 && config.hollowNodes === undefined) {
    return [];
  }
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

/** Listens on the gateway addresses of the nodes' networks, so that every cluster can use ports 80 and 443. */
function ingress(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const addresses = nodeNetworks(config).map(({ gateway }) => gateway);
  const ports = config.ports.ingress;
  if (addresses.length === 0) {
    return [];
  }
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

/** Optional. Its webhook listens on loopback, because all API servers run on this host. */
function verticalPodAutoscaler(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const port = config.ports.verticalPodAutoscaler;
  if (config.verticalPodAutoscaler !== true || port === undefined) {
    return [];
  }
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
