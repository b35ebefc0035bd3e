import { serverOptions } from '@wherry/client';
import { bugFlag, declareWait, type FlagSpec, type FlagValues, standInOption, tlsPolicyFlags } from '@wherry/daemon';
import { defaultPlugins, optionalPlugins } from '../admission/plugin-names.ts';
import { storageMediaTypes } from '../cache/stored-object.ts';
import { REQUEST_TIMEOUT, WATCH_SECONDS_MIN } from '../request/timeouts.ts';
import { loginFlags } from './login-flags.ts';

const COMPACTION = declareWait({
  id: 'compaction',
  ms: 300_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/etcd3/compact.go, runCompactLoop',
    length: 'every 5 min (--etcd-compaction-interval)',
  },
  standing: { kind: 'unchecked', why: 'No condition of an experiment sees a compaction on both stores.' },
});

const EVENT_TTL = declareWait({
  id: 'event-ttl',
  ms: 3_600_000,
  upstream: {
    source:
      'pkg/registry/core/event/storage/storage.go, TTLFunc; staging/src/k8s.io/apiserver/pkg/storage/etcd3/lease_manager.go',
    length: '1 h (--event-ttl), and up to a minute more',
  },
  standing: { kind: 'checked', experiment: 'event-ttl' },
});

const upstreamsDefaults = defaultPlugins.filter((name) => name !== 'NodeRestriction');

/** The flags, with upstream's names and defaults. */
export const flags = {
  'bind-address': {
    kind: 'string',
    default: '0.0.0.0',
    help: 'address to listen on, or a comma-separated list; :: for both IP families',
  },
  'secure-port': { kind: 'integer', default: 6443, min: 0, max: 65_535, help: 'port to serve HTTPS on' },
  'advertise-address': {
    kind: 'string',
    default: '127.0.0.1',
    help: 'address at which the cluster reaches this server',
  },
  'tls-cert-file': { kind: 'string', help: 'serving certificate (PEM)' },
  'tls-private-key-file': { kind: 'string', help: 'key of the serving certificate (PEM)' },
  'cert-dir': {
    kind: 'string',
    default: '/var/run/kubernetes',
    help: 'folder of apiserver.crt and apiserver.key, which --stand-in serves by default; self-signed if absent',
  },
  ...tlsPolicyFlags,
  ...serverOptions,
  'http2-max-streams-per-connection': {
    kind: 'integer',
    default: 0,
    min: 0,
    help: 'requests that one connection may have open; 0 means 250',
  },
  'strict-transport-security-directives': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: 'directives of the header Strict-Transport-Security, such as max-age=31536000',
  },
  'external-hostname': {
    kind: 'string',
    optional: true,
    help: 'name of this server in discovery documents; by default --advertise-address',
  },
  'endpoint-reconciler-type': {
    kind: 'string',
    default: 'lease',
    choices: ['lease', 'master-count', 'none'],
    help: 'with none, the endpoints of default/kubernetes are left alone; master-count works as lease',
  },
  'request-timeout': {
    kind: 'duration',
    default: REQUEST_TIMEOUT.ms,
    help: 'longest time for a request that is no watch or stream',
  },
  'min-request-timeout': {
    kind: 'integer',
    default: WATCH_SECONDS_MIN,
    min: 0,
    help: 'a watch without a timeout lasts between this many seconds and twice as many',
  },
  'max-startup-wait': {
    kind: 'duration',
    optional: true,
    help: 'limit of each wait with which a start takes as long as that of kube-apiserver; 0s for a server that nobody watches yet',
  },
  'shutdown-delay-duration': {
    kind: 'duration',
    default: 0,
    help: 'how long a stopping server goes on serving, while /readyz fails',
  },
  'client-ca-file': { kind: 'string', help: 'CA that signs client certificates (PEM)' },
  'storage-backend': {
    kind: 'string',
    default: 'etcd3',
    choices: ['etcd3'],
    help: "storage API; etcd3 covers both etcd and Wherry's store",
  },
  'storage-media-type': {
    kind: 'string',
    optional: true,
    choices: storageMediaTypes,
    help: 'how built-in kinds are written to the store; by default JSON, and with --stand-in protobuf',
  },
  'etcd-servers': { kind: 'list', help: 'addresses of the store or etcd: https://host:port, comma separated' },
  'etcd-cafile': { kind: 'string', optional: true, help: 'CA of the store (PEM)' },
  'etcd-certfile': { kind: 'string', optional: true, help: 'client certificate for the store (PEM)' },
  'etcd-keyfile': { kind: 'string', optional: true, help: 'key of the client certificate for the store (PEM)' },
  'etcd-prefix': { kind: 'string', default: '/registry', help: 'prefix of all keys in the store' },
  'etcd-healthcheck-timeout': { kind: 'duration', default: 2_000, help: 'how long /livez waits for the store' },
  'etcd-readycheck-timeout': { kind: 'duration', default: 2_000, help: 'how long /readyz waits for the store' },
  'etcd-compaction-interval': {
    kind: 'duration',
    default: COMPACTION.ms,
    help: 'interval between compactions of the store; 0 disables them',
  },
  'encryption-provider-config': {
    kind: 'string',
    optional: true,
    help: 'EncryptionConfiguration (YAML): which resources are encrypted at rest, and with which keys',
  },
  'encryption-provider-config-automatic-reload': {
    kind: 'boolean',
    default: false,
    help: 'apply changes of --encryption-provider-config without a restart',
  },
  'service-account-key-file': { kind: 'list', help: 'public keys that service account tokens are verified with (PEM)' },
  'service-account-signing-key-file': { kind: 'string', help: 'private key that signs service account tokens (PEM)' },
  'service-account-issuer': {
    kind: 'list',
    default: ['https://kubernetes.default.svc.cluster.local'],
    help: 'issuers of service account tokens: the first signs, tokens of all are accepted',
  },
  'service-account-jwks-uri': {
    kind: 'string',
    optional: true,
    help: 'jwks_uri of the OIDC discovery document; this server by default',
  },
  'service-account-extend-token-expiration': {
    kind: 'boolean',
    default: true,
    help: 'extend projected tokens to one year, for clients that do not reload them',
  },
  'service-account-max-token-expiration': {
    kind: 'duration',
    default: 0,
    help: 'maximum lifetime of a requested service account token; 0 for no limit',
  },
  'service-account-lookup': {
    kind: 'boolean',
    default: true,
    help: 'accept a legacy token only while its Secret and its ServiceAccount exist',
  },
  'api-audiences': {
    kind: 'list',
    optional: true,
    help: 'token audiences that this API server accepts; the issuers by default',
  },
  'service-cluster-ip-range': {
    kind: 'string',
    default: '10.96.0.0/12',
    help: 'CIDR of cluster IPs; for dual stack one per family, comma separated, the default family first',
  },
  'service-node-port-range': { kind: 'string', default: '30000-32767', help: 'range of node ports' },
  'kubernetes-service-node-port': {
    kind: 'integer',
    default: 0,
    min: 0,
    max: 65_535,
    help: 'node port with which the Service default/kubernetes is created; 0 for none',
  },
  'enable-aggregator-routing': {
    kind: 'boolean',
    default: true,
    help: 'call webhooks and extension API servers at an endpoint of their Service, and not at its cluster IP',
  },
  profiling: { kind: 'boolean', default: false, help: 'serve profiles below /debug/pprof/' },
  'allow-privileged': { kind: 'boolean', default: true, help: 'allow privileged containers' },
  'runtime-config': {
    kind: 'list',
    default: [],
    help: 'built-in APIs to serve or not, by default the stable ones: group/version[/resource]=true|false, or api/all, api/ga, api/beta, api/alpha',
  },
  'token-auth-file': {
    kind: 'string',
    optional: true,
    help: 'static token file (CSV): token, user name, uid, quoted groups; read at start',
  },
  'enable-bootstrap-token-auth': {
    kind: 'boolean',
    default: false,
    help: 'accept bootstrap tokens: Secrets of type bootstrap.kubernetes.io/token in kube-system',
  },
  ...loginFlags,
  'upstream-rbac-bootstrap': standInOption(
    "bind no controller's role to the manager's user, which then needs --use-service-account-credentials",
  ),
  'kubelet-client-certificate': { kind: 'string', optional: true, help: 'client certificate for kubelets (PEM)' },
  'kubelet-client-key': { kind: 'string', optional: true, help: 'key of the client certificate for kubelets (PEM)' },
  'kubelet-certificate-authority': {
    kind: 'string',
    optional: true,
    help: 'CA of the kubelets (PEM); without it, their certificates are not verified',
  },
  'kubelet-preferred-address-types': {
    kind: 'list',
    default: ['InternalIP', 'ExternalIP', 'Hostname', 'InternalDNS', 'ExternalDNS'],
    help: 'node addresses to try, in order',
  },
  'loopback-kubelet-ports': {
    kind: 'list',
    default: [],
    help: 'ports of kubelets on 127.0.0.1 that nodes/proxy may reach; needs --kubelet-certificate-authority',
  },
  'pods-by-kubelet': {
    kind: 'boolean',
    default: false,
    help: "reach pods through their kubelets: for a server outside the pods' network",
  },
  'proxy-client-cert-file': {
    kind: 'string',
    optional: true,
    help: 'front-proxy client certificate for extension API servers (PEM)',
  },
  'proxy-client-key-file': { kind: 'string', optional: true, help: 'key of the front-proxy client certificate (PEM)' },
  'requestheader-client-ca-file': {
    kind: 'string',
    optional: true,
    help: 'CA of authenticating proxies and of the front-proxy client certificate (PEM); published for extension API servers with the other --requestheader-* flags',
  },
  'requestheader-allowed-names': {
    kind: 'list',
    keepsEmptyItems: true,
    optional: true,
    help: 'common names that a front-proxy client certificate may have; front-proxy-client by default, any if empty; required if its CA is also in --client-ca-file',
  },
  'requestheader-username-headers': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['X-Remote-User'],
    help: 'front-proxy headers with the user name',
  },
  'requestheader-uid-headers': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['X-Remote-Uid'],
    help: 'front-proxy headers with the user UID',
  },
  'requestheader-group-headers': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['X-Remote-Group'],
    help: 'front-proxy headers with the groups',
  },
  'requestheader-extra-headers-prefix': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['X-Remote-Extra-'],
    help: 'prefixes of front-proxy headers with extra user attributes',
  },
  'default-not-ready-toleration-seconds': {
    kind: 'integer',
    default: 300,
    min: 0,
    help: 'tolerationSeconds of the default toleration for not-ready nodes',
  },
  'default-unreachable-toleration-seconds': {
    kind: 'integer',
    default: 300,
    min: 0,
    help: 'tolerationSeconds of the default toleration for unreachable nodes',
  },
  'enable-admission-plugins': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: `admission plugins to enable in addition to the default ones (${upstreamsDefaults.join(', ')}; without --optional-node-restriction also NodeRestriction). The others are ${optionalPlugins.join(', ')}`,
  },
  'optional-node-restriction': standInOption('run NodeRestriction only if --enable-admission-plugins names it'),
  'disable-admission-plugins': { kind: 'list', default: [], help: 'admission plugins to disable' },
  'admission-control-config-file': {
    kind: 'string',
    optional: true,
    help: 'AdmissionConfiguration (YAML): defaults and exemptions of PodSecurity, credentials for webhooks, and the settings of other plugins',
  },
  'audit-policy-file': {
    kind: 'string',
    optional: true,
    help: 'audit policy (audit.k8s.io/v1, YAML); without it, auditing is off',
  },
  'audit-log-path': {
    kind: 'string',
    optional: true,
    help: 'file for audit events, one JSON object a line; - for standard output',
  },
  'audit-log-format': { kind: 'string', default: 'json', choices: ['json'], help: 'format of the audit log' },
  'audit-log-mode': {
    kind: 'string',
    default: 'blocking',
    choices: ['batch', 'blocking', 'blocking-strict'],
    help: 'with blocking-strict, a request that cannot be logged is refused; batch works as blocking',
  },
  'audit-log-maxsize': {
    kind: 'integer',
    default: 0,
    min: 0,
    help: 'size in MiB at which the audit log is rotated; 0 means 100',
  },
  'audit-log-maxbackup': {
    kind: 'integer',
    default: 0,
    min: 0,
    help: 'number of rotated audit logs to keep; 0 keeps all',
  },
  'audit-log-maxage': { kind: 'integer', default: 0, min: 0, help: 'days to keep rotated audit logs; 0 for no limit' },
  'audit-log-truncate-enabled': { kind: 'boolean', default: false, help: 'limit the size of events in the audit log' },
  'audit-log-truncate-max-event-size': {
    kind: 'integer',
    default: 102_400,
    min: 1,
    help: 'bytes above which an event loses its request and response; if that is not enough, it is dropped',
  },
  'livez-grace-period': {
    kind: 'duration',
    default: 60_000,
    help: 'how long after startup /livez ignores unfinished post-start hooks',
  },
  'shutdown-watch-termination-grace-period': {
    kind: 'duration',
    optional: true,
    help: 'time over which a stopping server ends its watches; with 0, the default, they hold it for up to a minute',
  },
  'event-ttl': { kind: 'duration', default: EVENT_TTL.ms, help: 'how long events are kept' },
  'enable-priority-and-fairness': {
    kind: 'boolean',
    default: true,
    help: 'queue requests by FlowSchemas and PriorityLevelConfigurations; if false, only the in-flight limits apply',
  },
  'max-requests-inflight': {
    kind: 'integer',
    default: 400,
    min: 0,
    help: 'maximum number of read-only requests in flight; without priority and fairness, 0 for no limit',
  },
  'max-mutating-requests-inflight': {
    kind: 'integer',
    default: 200,
    min: 0,
    help: 'maximum number of mutating requests in flight; without priority and fairness, 0 for no limit',
  },
  'scheduler-healthz-url': {
    kind: 'string',
    default: 'http://127.0.0.1:10259/healthz',
    help: 'health URL of the scheduler, for `kubectl get componentstatuses`',
  },
  'controller-manager-healthz-url': {
    kind: 'string',
    default: 'http://127.0.0.1:10257/healthz',
    help: 'health URL of the controller manager, for `kubectl get componentstatuses`',
  },
  bug: bugFlag,
} as const satisfies FlagSpec;

export type ApiserverFlags = FlagValues<typeof flags>;
