// The kubelet's flags. They have upstream's names where upstream has them; the others serve virtual nodes.

import { type FlagSpec, standInOption } from '@wherry/daemon';
import { apiLimitFlags, eventLimitFlags } from './apiclient/request-limits.ts';
import { healthzFlags } from './config/healthz.ts';
import { pullFlags } from './config/pull-flags.ts';
import { cniFlags, criFlags } from './config/runtime-flags.ts';
import { PRESSURE_TRANSITION } from './eviction/waits.ts';
import { defaultVerification, verificationPolicies } from './images/plan/pull-verification.ts';
import { MANIFEST_FILE_CHECK, MANIFEST_URL_CHECK } from './pods/waits/syncs.ts';
import { accessFlags } from './server/access-flags.ts';

export const kubeletFlags = {
  config: { kind: 'string', optional: true, help: 'KubeletConfiguration file; flags override its fields' },
  'config-dir': {
    kind: 'string',
    optional: true,
    help: 'directory of *.conf files that override --config, in the order of their names',
  },
  'config-overrides': {
    kind: 'list',
    default: [],
    help: 'names of flags whose values here are only defaults, which --config and --config-dir override',
  },
  kubeconfig: { kind: 'string', help: 'kubeconfig of this node, user system:node:<name>' },
  'bootstrap-kubeconfig': {
    kind: 'string',
    optional: true,
    help: 'kubeconfig with a bootstrap token, used to request a client certificate; --kubeconfig is then written',
  },
  ...apiLimitFlags,
  ...eventLimitFlags,
  'cert-dir': {
    kind: 'string',
    optional: true,
    help: 'directory for the certificates of this node; by default pki in --root-dir',
  },
  'rotate-certificates': {
    kind: 'boolean',
    default: false,
    help: 'request a new client certificate before the current one expires',
  },
  'rotate-server-certificates': {
    kind: 'boolean',
    default: false,
    help: 'serve with a certificate that the cluster signs, and renew it; --tls-cert-file is then not read',
  },
  'hostname-override': { kind: 'string', help: 'name of the node' },
  'node-ip': {
    kind: 'string',
    help: 'address of the node, its InternalIP; or one of each family: 192.0.2.11,2001:db8::11; 0.0.0.0 or :: finds it',
  },
  'node-labels': { kind: 'list', default: [], help: 'labels to register the node with, key=value' },
  'register-with-taints': {
    kind: 'list',
    default: [],
    help: 'taints to register the node with, key=value:effect',
  },
  'cloud-provider': {
    kind: 'string',
    optional: true,
    help: '"external" registers the node as uninitialized, and leaves its addresses to a cloud controller',
  },
  'provider-id': { kind: 'string', optional: true, help: "ID of the node's machine at its provider, to register with" },
  'register-node': { kind: 'boolean', default: true, help: 'register the node with the API server' },
  'root-dir': {
    kind: 'string',
    default: '/var/lib/wherry/kubelet',
    help: 'directory for volumes and other files of pods',
  },
  'boot-id-file': {
    kind: 'list',
    default: ['/proc/sys/kernel/random/boot_id'],
    help: "files to check for the machine's boot ID; the first that exists is used",
  },
  'node-log-dir': {
    kind: 'string',
    default: '/var/log',
    help: 'directory that hostPath volumes and /logs show as /var/log, for nodes that share a machine',
  },
  'own-host-paths': {
    kind: 'boolean',
    default: false,
    help: 'keep hostPath and local volumes in host-paths of the root directory, for nodes that share a machine',
  },
  'shared-dirs': {
    kind: 'list',
    default: [],
    help: 'with --own-host-paths: directories of the machine that the node has, each as directory or directory:path',
  },
  'cluster-dirs': {
    kind: 'list',
    default: [],
    help: 'with --own-host-paths: directories, relative to the root directory, that volumes may name by their real paths',
  },
  'resolv-conf': {
    kind: 'string',
    default: '/etc/resolv.conf',
    help: 'resolver configuration that DNS settings of pods are based on',
  },
  'cluster-dns': { kind: 'list', default: [], help: 'addresses of the cluster DNS' },
  'cluster-domain': { kind: 'string', default: 'cluster.local', help: 'domain of the cluster' },
  'cluster-cidr': {
    kind: 'string',
    optional: true,
    help: 'CIDR of all pods, or one for each IP family; traffic to it is not masqueraded',
  },
  'pod-network': {
    kind: 'string',
    default: 'auto',
    choices: ['auto', 'vxlan', 'runtime'],
    help: 'vxlan: all nodes tunnel pod traffic (UDP 8472); auto: only to nodes on other links, unless a node has vxlan; runtime: left to the CNI plugins of a CRI runtime, as upstream',
  },
  'network-policy-wait': {
    kind: 'duration',
    default: 0,
    help: 'how long the first pod waits for kube-proxy to enforce network policies; 0 disables the wait',
  },
  'pod-cidr': {
    kind: 'string',
    optional: true,
    help: 'CIDR of the pods of this node, or one for each IP family; by default from the Node object',
  },
  'max-pods': { kind: 'integer', default: 110, min: 1, max: 1000, help: 'maximum number of pods on this node' },
  'pods-per-core': {
    kind: 'integer',
    default: 0,
    min: 0,
    help: 'maximum number of pods for each core; 0 for no limit',
  },
  'node-status-max-images': {
    kind: 'integer',
    default: 50,
    min: -1,
    help: "maximum number of images in the node's status; -1 for all",
  },
  runtime: {
    kind: 'string',
    optional: true,
    choices: ['docker', 'cri', 'hollow'],
    help: 'protocol of --container-runtime-endpoint, or hollow to simulate containers; by default the endpoint is asked',
  },
  'container-runtime-endpoint': {
    kind: 'string',
    default: 'unix:///var/run/docker.sock',
    help: 'address of the Docker engine, or socket of a CRI runtime such as containerd',
  },
  ...criFlags,
  ...cniFlags,
  'cluster-name': {
    kind: 'string',
    default: 'default',
    help: 'name of the cluster; the kubelet manages only containers labelled with it',
  },
  'node-container': {
    kind: 'string',
    optional: true,
    help: 'container whose network namespace is this node (found by its labels when absent)',
  },
  cpu: { kind: 'string', optional: true, help: 'CPU of the node as a quantity; by default that of the host' },
  memory: { kind: 'string', optional: true, help: 'memory of the node as a quantity; by default that of the host' },
  'kube-reserved': {
    kind: 'list',
    default: [],
    help: 'resources that pods cannot use, for Kubernetes itself: cpu=200m,memory=500Mi,ephemeral-storage=1Gi',
  },
  'system-reserved': { kind: 'list', default: [], help: 'resources that pods cannot use, for the rest of the system' },
  'reserved-cpus': {
    kind: 'string',
    optional: true,
    help: 'CPUs such as 0-1,4, whose number replaces the cpu of --kube-reserved and --system-reserved; pods still run on them',
  },
  'capacity-divisor': {
    kind: 'integer',
    default: 1,
    min: 1,
    help: 'number of virtual nodes that share the capacity of this host',
  },
  address: { kind: 'string', default: '0.0.0.0', help: 'address to serve on; 0.0.0.0 and :: are all of both families' },
  port: { kind: 'integer', default: 10250, min: 0, max: 65_535, help: 'port to serve on' },
  ...healthzFlags,
  'tls-cert-file': {
    kind: 'string',
    optional: true,
    help: 'certificate to serve with; by default self-signed, or requested with --rotate-server-certificates',
  },
  'tls-private-key-file': { kind: 'string', optional: true, help: 'private key of --tls-cert-file' },
  'client-ca-file': { kind: 'string', help: 'CA that client certificates are verified against' },
  ...accessFlags,
  'fail-cgroupv1': { kind: 'boolean', default: false, help: 'refuse to start on a host that has cgroup v1' },
  'fail-swap-on': { kind: 'boolean', default: false, help: 'refuse to start on a host that has swap' },
  'protect-kernel-defaults': {
    kind: 'boolean',
    default: false,
    help: "refuse to start unless six sysctls have the values that upstream's kubelet would set",
  },
  'make-iptables-util-chains': {
    kind: 'boolean',
    default: false,
    help: 'keep the iptables chains KUBE-FIREWALL and KUBE-IPTABLES-HINT',
  },
  'sync-frequency': {
    kind: 'duration',
    default: 60_000,
    help: 'how often a pod is synced without a change, which also refreshes its ConfigMaps and Secrets',
  },
  'node-status-update-frequency': {
    kind: 'duration',
    default: 10_000,
    help: 'how often the node status is computed; also the timeout of a heartbeat',
  },
  'node-lease-duration-seconds': {
    kind: 'integer',
    default: 40,
    min: 1,
    help: 'duration of the node lease, which is renewed every quarter of it',
  },
  'allowed-unsafe-sysctls': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: 'unsafe sysctls that pods may set; patterns end in *',
  },
  'pod-max-pids': {
    kind: 'integer',
    default: -1,
    min: -1,
    help: 'maximum number of processes in a pod; -1 for the limit of the node',
  },
  'pod-manifest-path': {
    kind: 'string',
    optional: true,
    help: 'file or folder with manifests of static pods, which run without the API server',
  },
  'manifest-url': { kind: 'string', optional: true, help: 'URL of a Pod or PodList of further static pods' },
  'file-check-frequency': {
    kind: 'duration',
    default: MANIFEST_FILE_CHECK.ms,
    help: 'how often the manifests of static pods are read, besides after each change that inotify reports',
  },
  'http-check-frequency': {
    kind: 'duration',
    default: MANIFEST_URL_CHECK.ms,
    help: 'how often --manifest-url is read',
  },
  'suggest-image-load': {
    kind: 'boolean',
    default: false,
    help: 'mention "wherry image load" in the events of a pod whose image is missing',
  },
  'engine-missing': {
    kind: 'boolean',
    default: false,
    help: 'with --runtime hollow: the node was meant to be real, so no pod succeeds, and each gets an event that says why',
  },
  ...pullFlags,
  'adopt-pods': standInOption("manage the official kubelet's pods too, and keep the files with which it can take over"),
  'set-kernel-tunables': standInOption("set upstream's sysctls of the host, unless --protect-kernel-defaults is given"),
  'require-runtime': standInOption('exit if the container runtime does not answer at the start, instead of waiting'),
  'kubeadm-bootstrap': standInOption('be healthy before the first certificate, as kubeadm expects'),
  'image-gc-high-threshold': {
    kind: 'integer',
    default: 100,
    min: 0,
    max: 100,
    help: 'disk usage in percent at which unused images are removed; 100 disables this, for shared engines',
  },
  'image-gc-low-threshold': {
    kind: 'integer',
    default: 80,
    min: 0,
    max: 100,
    help: 'disk usage in percent at which image garbage collection stops',
  },
  'minimum-image-ttl-duration': {
    kind: 'duration',
    default: 120_000,
    help: 'minimum age of an unused image before it is removed',
  },
  'image-maximum-gc-age': {
    kind: 'duration',
    default: 0,
    help: 'how long any image of the engine may be unused before it is removed; 0 disables this, for shared engines',
  },
  'image-pull-credentials-verification-policy': {
    kind: 'string',
    default: defaultVerification.policy,
    choices: verificationPolicies,
    help: 'which images on the node a pod may use without credentials that can pull them',
  },
  'preloaded-images-verification-allowlist': {
    kind: 'list',
    default: [],
    help: 'images that NeverVerifyAllowlistedImages exempts: full names without a tag, or prefixes that end in /*',
  },
  'max-container-restart-period': {
    kind: 'duration',
    default: 300_000,
    help: 'longest back-off before a container is restarted, from 1s to 5m',
  },
  'seccomp-default': {
    kind: 'boolean',
    default: false,
    help: 'use RuntimeDefault for containers that name no seccomp profile',
  },
  'eviction-hard': {
    kind: 'list',
    default: ['memory.available<100Mi', 'nodefs.available<10%', 'nodefs.inodesFree<5%'],
    help: 'thresholds that evict pods at once; pid.available is also a signal, and 0% disables a threshold',
  },
  'eviction-soft': { kind: 'list', default: [], help: 'thresholds that evict pods after --eviction-soft-grace-period' },
  'eviction-soft-grace-period': {
    kind: 'list',
    default: [],
    help: 'how long a soft threshold must be met before an eviction, signal=duration',
  },
  'eviction-max-pod-grace-period': {
    kind: 'integer',
    default: 0,
    min: 0,
    help: 'maximum grace period in seconds of a pod that a soft threshold evicts',
  },
  'eviction-pressure-transition-period': {
    kind: 'duration',
    default: PRESSURE_TRANSITION.ms,
    help: 'how long a pressure condition stays after its threshold was last met',
  },
  'shutdown-grace-period': {
    kind: 'duration',
    default: 0,
    help: 'how long a node shutdown is delayed for pods to terminate; needs systemd. 0 disables it',
  },
  'shutdown-grace-period-critical-pods': {
    kind: 'duration',
    default: 0,
    help: 'part of --shutdown-grace-period that is reserved for critical pods, which terminate last',
  },
  'service-drain-period': {
    kind: 'duration',
    optional: true,
    help: 'delay of SIGTERM for ready pods behind a Service (default 0s, or 2s with the mitigation drain-before-stop)',
  },
} as const satisfies FlagSpec;
