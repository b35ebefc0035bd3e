// The daemons' flags that may be given several times. A test compares them with the official programs' --help.

/**
 * The items of these flags are separated by commas: pflag's stringSlice, the maps of k8s.io/component-base/cli/flag,
 * and etcd's lists.
 */
const commaSeparated = `
  admission-control advertise-client-urls allow-metric-labels allowed-unsafe-sysctls api-audiences
  authorization-always-allow-paths authorization-mode backend bug cipher-suites cluster-dirs cluster-dns cni-bin-dir
  config-overrides controllers cors cors-allowed-origins cpu-manager-policy-options disable-admission-plugins disabled-metrics
  emulated-version enable-admission-plugins enforce-node-allocatable etcd-servers-overrides eviction-hard
  eviction-minimum-reclaim eviction-soft eviction-soft-grace-period feature-gates host-whitelist ipvs-exclude-cidrs
  kube-reserved kubelet-preferred-address-types listen listen-client-urls listen-metrics-urls listen-peer-urls
  load-balancer-cidrs log-outputs loopback-kubelet-ports manifest-url-header min-compatibility-version mitigation
  node-labels nodeport-addresses oidc-signing-algs preloaded-images-verification-allowlist qos-reserved
  register-with-taints requestheader-allowed-names requestheader-extra-headers-prefix requestheader-group-headers
  requestheader-uid-headers requestheader-username-headers runtime-config shared-dirs
  strict-transport-security-directives system-reserved tls-cipher-suites tls-curve-preferences topology-manager-policy-options
  vmodule watch-cache-sizes`
  .trim()
  .split(/\s+/);

/** Upstream takes each value whole, commas included, so the daemon must get the flag once for each. */
const repeated = [
  'oidc-required-claim',
  'reserved-memory',
  'service-account-issuer',
  'service-account-key-file',
  'tls-sni-cert-key',
];

/** Stands between the recorded values of a flag that the daemon gets once for each. */
const LINE_BREAK = '\n';

/**
 * @param option the option that gives the flag, such as `kubelet-arg`
 * @returns what joins the values of a list flag; undefined for a flag that has one value
 */
export function listSeparator(option: string, name: string): string | undefined {
  // Only the API server has a list of these.
  if (option === 'kubelet-arg' && name === 'authorization-mode') {
    return undefined;
  }
  // One process serves all hollow nodes, with a certificate for each group of them.
  if (option === 'hollow-nodes-arg' && ['tls-cert-file', 'tls-private-key-file'].includes(name)) {
    return ',';
  }
  if (repeated.includes(name)) {
    return LINE_BREAK;
  }
  return commaSeparated.includes(name) ? ',' : undefined;
}

/** The arguments for a daemon that a recorded `--name=value` stands for. */
export function splitRepeated(flag: string): readonly string[] {
  const [, name = '', value = ''] = /^--([^=]*)=(.*)$/s.exec(flag) ?? [];
  return repeated.includes(name) ? value.split(LINE_BREAK).map((item) => `--${name}=${item}`) : [flag];
}
