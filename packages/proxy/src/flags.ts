import { type RequestLimit, requestLimitFlags } from '@wherry/client';
import type { FixedFlags, FlagSpec, FlagValues } from '@wherry/daemon';
import { fixedLoggingFlags, standInOption } from '@wherry/daemon';

const CHECK_PERIOD_MS = 10_000;

export const upstreamRequestLimit: RequestLimit = { qps: 5, burst: 10 };

export const proxyFlags = {
  config: { kind: 'string', optional: true, help: 'KubeProxyConfiguration file; its fields override flags' },
  kubeconfig: { kind: 'string', default: '', help: 'kubeconfig of the API server' },
  ...requestLimitFlags(upstreamRequestLimit),
  'hostname-override': { kind: 'string', default: '', help: 'name of this node in the cluster' },
  'proxy-mode': {
    kind: 'string',
    default: 'auto',
    choices: ['auto', 'nftables', 'iptables', 'ipvs', 'userspace'],
    help: 'data plane; auto: the first of nftables, iptables and userspace that works on this machine',
  },
  'ipvs-scheduler': {
    kind: 'string',
    default: 'rr',
    help: 'in ipvs mode: rr (round robin), lc (least connections), sh (source hashing) or another that the kernel has',
  },
  'ipvs-strict-arp': {
    kind: 'boolean',
    default: false,
    help: 'in ipvs mode: do not answer ARP requests for the addresses of Services, as MetalLB needs',
  },
  'cluster-cidr': {
    kind: 'list',
    default: [],
    help: 'pod CIDRs, one for each family; Service traffic from other sources is masqueraded',
  },
  'nodeport-addresses': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: 'CIDRs of the node addresses that serve NodePorts, or "primary", "localhost" and "all"; by default all addresses except loopback',
  },
  'iptables-localhost-nodeports': {
    kind: 'boolean',
    default: true,
    help: 'with --kube-rules, in iptables mode: serve NodePorts on 127.0.0.1 too',
  },
  'healthz-bind-address': { kind: 'string', default: '0.0.0.0:10256', help: 'address of /healthz and /livez' },
  'metrics-bind-address': {
    kind: 'string',
    default: '127.0.0.1:10249',
    help: 'address of /metrics, /proxyMode and /configz',
  },
  'nftables-sync-period': {
    kind: 'duration',
    default: CHECK_PERIOD_MS,
    help: 'how often nftables rules and the addresses of userspace mode are checked, and restored if they were flushed',
  },
  'iptables-sync-period': {
    kind: 'duration',
    default: CHECK_PERIOD_MS,
    help: 'how often iptables rules are checked, and restored if they were flushed',
  },
  'ipvs-sync-period': {
    kind: 'duration',
    default: CHECK_PERIOD_MS,
    help: 'how often IPVS rules are checked and restored, and endpoints without connections are deleted',
  },
  'nftables-min-sync-period': {
    kind: 'duration',
    optional: true,
    help: 'pause after each change of the nftables rules, and in userspace mode (default --iptables-min-sync-period)',
  },
  'iptables-min-sync-period': {
    kind: 'duration',
    optional: true,
    help: 'pause after each change of the iptables rules (default 1s, or 0s with the mitigation immediate-rules)',
  },
  'ipvs-min-sync-period': { kind: 'duration', default: 0, help: 'pause after each change of the IPVS rules' },
  'network-policy': {
    kind: 'boolean',
    default: true,
    help: 'enforce NetworkPolicies; needs nft, and not userspace mode',
  },
  services: {
    kind: 'boolean',
    default: true,
    help: 'proxy Services; with false, only enforce NetworkPolicies, beside another kube-proxy and until a stop signal',
  },
  cleanup: { kind: 'boolean', default: false, help: 'remove all rules and addresses of the proxy, then exit' },
  'kube-rules': standInOption(
    "write kube-proxy's KUBE- chains, in nftables mode serve NodePorts by default only on the primary addresses, and touch the tables of NetworkPolicies only with --network-policy",
  ),
} as const satisfies FlagSpec;

export const fixedProxyFlags: FixedFlags = {
  ignored: {
    ...fixedLoggingFlags,
    'bind-address': '0.0.0.0',
    'bind-address-hard-fail': false,
    'boot-id-file': '/proc/sys/kernel/random/boot_id',
    'config-sync-period': '0s',
    'conntrack-max-per-core': 0,
    'conntrack-min': 0,
    'conntrack-tcp-be-liberal': false,
    'conntrack-tcp-timeout-close-wait': '0s',
    'conntrack-tcp-timeout-established': '0s',
    'conntrack-udp-timeout': '0s',
    'conntrack-udp-timeout-stream': '0s',
    'healthz-port': 10256,
    'ipvs-exclude-cidrs': '',
    'ipvs-tcp-timeout': '0s',
    'ipvs-tcpfin-timeout': '0s',
    'ipvs-udp-timeout': '0s',
    'kube-api-content-type': 'application/json',
    'machine-id-file': '/etc/machine-id,/var/lib/dbus/machine-id',
    'metrics-port': 10249,
    'oom-score-adj': 0,
    'pod-bridge-interface': '',
    'pod-interface-name-prefix': '',
    profiling: false,
    'show-hidden-metrics-for-version': '',
  },
  refused: {
    'detect-local-mode': 'ClusterCIDR',
    'init-only': false,
    'iptables-masquerade-bit': 14,
    'masquerade-all': false,
    master: '',
    'write-config-to': '',
  },
};

export type Flags = FlagValues<typeof proxyFlags>;

/** The value of --nodeport-addresses that means the node's primary address of each family. */
export const PRIMARY = 'primary';

/** The other words that --nodeport-addresses takes in the place of CIDRs. */
export const cidrsOfWord: ReadonlyMap<string, readonly string[]> = new Map([
  ['localhost', ['127.0.0.0/8', '::1/128']],
  ['all', ['0.0.0.0/0', '::/0']],
]);
