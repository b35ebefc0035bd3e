import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { hasMitigation } from '@wherry/presets';
import { type ClusterConfig, nodeNetwork } from '../state/config.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { withFlags } from '../state/extra-flags.ts';
import { chosenComponents, componentOfKind, type OfficialComponent } from '../state/official.ts';
import { isPrivate, LOOPBACK } from './addresses.ts';
import { containerdScriptPath, hasNodeRoots } from './node-root.ts';
import { officialKubelet } from './official-kubelet.ts';

/** Flags of Wherry's daemons that upstream does not have, or has only for cloud providers. */
const ownFlags =
  /^--(pods-by-kubelet|loopback-kubelet-ports|(scheduler|controller-manager)-healthz-url|configure-cloud-routes|load-balancer-cidrs|local-machines|namespace-deletion-delay)\b/;

/** The first certificate of ca.crt. While the CA is rotated that file has two, which upstream's signer refuses. */
export const signerFile = (layout: ClusterLayout): string => join(layout.pki, 'ca-signer.pem');

/**
 * Replaces a daemon with upstream's program if the cluster has that, and adds the daemons that the program then needs.
 * Wherry's flags are upstream's, so most of them stay, the profile's timings among them.
 */
export function withOfficialProgram(
  spec: DaemonSpec,
  config: ClusterConfig,
  layout: ClusterLayout,
): readonly DaemonSpec[] {
  if (spec.kind === 'containerd' && spec.node !== undefined && hasNodeRoots(config)) {
    const script = containerdScriptPath(layout, spec.node);
    return [{ ...spec, script, files: [...spec.files, script] }];
  }
  const component = componentOfKind(spec.kind, chosenComponents(undefined, config.official));
  const official = component && config.official?.[component];
  if (component === undefined || official === undefined) {
    return [spec];
  }
  if (component === 'kubelet') {
    return [officialKubelet(spec, official, config, layout)];
  }
  const flags = spec.flags.filter((flag) => !ownFlags.test(flag));
  const probe = component === 'etcd' ? { path: '/health' } : { scheme: 'https' as const };
  const replaced = withFlags(
    { ...spec, official, flags, probe: { ...spec.probe, ...probe } },
    officialFlags(component, spec, config, layout),
  );
  if (component === 'apiserver') {
    return [replaced, ...forwarder(spec, config, layout)];
  }
  return spec.name === 'controller-manager-1' ? [replaced, ...cloudControllers(spec, config)] : [replaced];
}

function officialFlags(
  component: OfficialComponent,
  spec: DaemonSpec,
  config: ClusterConfig,
  layout: ClusterLayout,
): Readonly<Record<string, string>> {
  // Pre-vote is the default since etcd 3.5.
  if (component === 'etcd') {
    return { 'client-cert-auth': 'true', 'peer-client-cert-auth': 'true', 'pre-vote': 'true', logger: 'zap' };
  }
  const common = { 'logging-format': 'json', 'cert-dir': join(layout.data, spec.name) };
  if (component !== 'apiserver') {
    return {
      ...common,
      // At this level the official programs log their decisions, which the lab reads.
      v: '2',
      // The official programs listen on one address only.
      'bind-address': LOOPBACK,
      'authentication-kubeconfig': flagValue(spec, 'kubeconfig'),
      'authentication-skip-lookup': 'true',
      'authorization-kubeconfig': flagValue(spec, 'kubeconfig'),
      // The metric that marks the leader is read without credentials, on loopback.
      'authorization-always-allow-paths': '/healthz,/readyz,/livez,/metrics',
      ...(component === 'controller-manager' && {
        'use-service-account-credentials': 'true',
        'cluster-signing-cert-file': signerFile(layout),
      }),
    };
  }
  const stopsQuickly = hasMitigation(config, 'quick-shutdown');
  const advertised = flagValue(spec, 'advertise-address');
  return {
    ...common,
    'bind-address': boundAddresses(spec)[0] ?? LOOPBACK,
    // Upstream refuses a loopback address as an endpoint of default/kubernetes. No pod has a network then, so nothing
    // dials it, and one of RFC 5737 stands in.
    ...(advertised.startsWith('127.') && {
      'advertise-address': advertised.replace(/^.*\./, '198.51.100.'),
      'external-hostname': advertised,
    }),
    // This host has no rules for Services, so the server must dial their endpoints. A metrics-server on loopback is
    // behind an ExternalName Service, which has none.
    'enable-aggregator-routing': String(!hasMetricsOnLoopback(config)),
    // Wherry's API server writes JSON too. With it, the lab can read the store itself.
    'storage-media-type': 'application/json',
    // Otherwise open watches delay a shutdown by a minute.
    ...(stopsQuickly && { 'shutdown-send-retry-after': 'true' }),
    // The defaults of Wherry's API server, which kubeadm sets as flags.
    'allow-privileged': 'true',
    'enable-admission-plugins': 'NodeRestriction',
    'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
    'requestheader-allowed-names': 'front-proxy-client',
    'requestheader-username-headers': 'X-Remote-User',
    'requestheader-group-headers': 'X-Remote-Group',
    'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
  };
}

function hasMetricsOnLoopback(config: ClusterConfig): boolean {
  const hasMetrics = config.nodes + (config.hollowNodes ?? 0) > 0 && !config.disabled?.includes('metrics-server');
  return hasMetrics && nodeNetwork(config) === undefined && isPrivate(config);
}

const boundAddresses = (spec: DaemonSpec): readonly string[] => flagValue(spec, 'bind-address').split(',');

/** kube-apiserver listens on one address, so a balancer listens on the others. */
function forwarder(spec: DaemonSpec, { ports }: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const [first, ...others] = boundAddresses(spec).map((address) => `${address}:${ports.apiserver}`);
  if (others.length === 0) {
    return [];
  }
  const authority = join(layout.pki, 'ca.crt');
  const flags = [`--listen=${others.join()}`, `--backend=${first}`, `--backend-ca-file=${authority}`];
  return [
    {
      name: 'balancer',
      kind: 'balancer',
      order: 20,
      flags: [...flags, `--healthz-bind-address=${LOOPBACK}:${ports.balancerHealth}`],
      files: [authority],
      addresses: others,
      probe: { scheme: 'http', host: LOOPBACK, port: ports.balancerHealth },
    },
  ];
}

/**
 * Upstream leaves machines, routes to pods and LoadBalancer addresses to a cloud-controller-manager. Wherry's
 * controller-manager plays that part, with these controllers only. It shares the first controller-manager's port number.
 */
function cloudControllers(manager: DaemonSpec, config: ClusterConfig): readonly DaemonSpec[] {
  if (nodeNetwork(config) === undefined) {
    return [];
  }
  const probe = { scheme: 'http', host: '127.0.0.2', port: manager.probe.port } as const;
  const addresses = [`${probe.host}:${probe.port}`];
  const kind = 'cloud-controller-manager';
  const provider = config.extraFlags?.['controller-manager']?.['cloud-provider'];
  const flags = {
    controllers: 'node-route-controller,service-lb-controller,cloud-node-controller,cloud-node-lifecycle-controller',
    'leader-elect': 'false',
    ...(provider && { 'cloud-provider': provider }),
  };
  return [
    withFlags(
      { ...manager, name: kind, kind, order: 49.5, addresses, probe },
      { ...flags, 'bind-address': probe.host },
    ),
  ];
}
