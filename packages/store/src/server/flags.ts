import { bugFlag, type FlagSpec, type FlagValues, standInOption } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { INITIAL_CLUSTER_TOKEN } from '../replica/identity.ts';
import { replicaDefaults } from '../replica/options.ts';
import { PROGRESS_INTERVAL_MS, REQUEST_BYTES_MAX, TXN_OPS_MAX } from '../schema/limits.ts';

/** Most flags are etcd's. Without `--unsafe-no-tls` or `--allow-unsafe-tls`, every client needs a certificate. */
export const flags = {
  name: { kind: 'string', default: 'default', help: 'human-readable name of this member' },
  'data-dir': { kind: 'string', help: 'directory of the log and the snapshots' },
  'listen-client-urls': { kind: 'list', default: ['https://127.0.0.1:2379'], help: 'URLs to listen on for clients' },
  'advertise-client-urls': { kind: 'list', optional: true, help: 'client URLs to advertise' },
  'listen-peer-urls': {
    kind: 'list',
    default: ['https://127.0.0.1:2380'],
    help: 'URL to listen on for peers',
  },
  'initial-advertise-peer-urls': {
    kind: 'list',
    optional: true,
    help: 'peer URLs to advertise',
  },
  'initial-cluster': {
    kind: 'list',
    optional: true,
    help: 'all members as name=url,…; bootstraps a new cluster, or gives their current peer URLs',
  },
  'initial-cluster-token': {
    kind: 'string',
    optional: true,
    help: `distinguishes clusters with the same member names ("${INITIAL_CLUSTER_TOKEN}" if not given)`,
  },
  'initial-cluster-state': {
    kind: 'string',
    default: 'new',
    choices: ['new', 'existing'],
    help: 'with an empty data directory: bootstrap a cluster (new) or join one (existing)',
  },
  'force-new-cluster': {
    kind: 'boolean',
    default: false,
    help: 'after a lost quorum: keep the data and remove all other members, at every start with this flag',
  },
  'cert-file': { kind: 'string', optional: true, help: 'server certificate for clients' },
  'key-file': { kind: 'string', optional: true, help: 'private key of --cert-file' },
  'trusted-ca-file': { kind: 'string', optional: true, help: 'CA that must have signed client certificates' },
  'client-cert-auth': { kind: 'boolean', default: true, help: 'require certificates; so does a CA' },
  'auto-tls': {
    kind: 'boolean',
    default: false,
    help: 'with --allow-unsafe-tls and no --cert-file: serve anyone, self-signed',
  },
  'peer-cert-file': { kind: 'string', optional: true, help: 'certificate for peer connections' },
  'peer-key-file': { kind: 'string', optional: true, help: 'private key of --peer-cert-file' },
  'peer-trusted-ca-file': { kind: 'string', optional: true, help: 'CA that must have signed peer certificates' },
  'peer-cert-allowed-cn': { kind: 'string', optional: true, help: 'common name required in peer certificates' },
  'peer-client-cert-auth': { kind: 'boolean', default: true, help: 'require certificates; so does a CA' },
  'peer-auto-tls': { kind: 'boolean', default: false, help: '--auto-tls for peers' },
  'heartbeat-interval': {
    kind: 'integer',
    default: replicaDefaults.heartbeatMs,
    min: 1,
    help: 'time between heartbeats, in milliseconds',
  },
  'election-timeout': {
    kind: 'integer',
    default: replicaDefaults.electionMs,
    min: 10,
    help: 'time without a heartbeat before an election, in milliseconds',
  },
  'max-startup-wait': {
    kind: 'duration',
    optional: true,
    help: 'longest time until the only member elects itself, which takes etcd up to --election-timeout; 0s for a store that nobody watches yet',
  },
  'pre-vote': { kind: 'boolean', default: replicaDefaults.preVote, help: 'run a PreVote before starting a new term' },
  'check-quorum': {
    kind: 'boolean',
    default: replicaDefaults.checkQuorum,
    help: 'a leader steps down when a quorum stops responding',
  },
  'quota-backend-bytes': {
    kind: 'integer',
    default: 0,
    min: -1,
    help: 'size limit of the state in bytes; 0 means 2 GiB, and -1 no limit',
  },
  'max-request-bytes': {
    kind: 'integer',
    default: REQUEST_BYTES_MAX,
    min: 0,
    help: 'size limit of a write; it can only be lowered',
  },
  'max-txn-ops': { kind: 'integer', default: TXN_OPS_MAX, min: 0, help: 'operations in a branch of a transaction' },
  'snapshot-count': {
    kind: 'integer',
    default: replicaDefaults.snapshotCount,
    min: 1,
    help: 'applied entries between snapshots',
  },
  'snapshot-catchup-entries': {
    kind: 'integer',
    default: replicaDefaults.keptEntries,
    min: 0,
    help: 'entries kept behind a snapshot, for slow followers',
  },
  'listen-metrics-urls': {
    kind: 'list',
    default: [],
    help: 'URLs that serve /metrics, /health, /healthz, /livez, /readyz and /raft',
  },
  metrics: {
    kind: 'string',
    default: 'basic',
    choices: ['basic', 'extensive'],
    help: 'extensive adds the histogram grpc_server_handling_seconds',
  },
  'watch-progress-notify-interval': {
    kind: 'duration',
    default: PROGRESS_INTERVAL_MS,
    help: 'time between progress notifications to a quiet watch that asks for them',
  },
  'experimental-watch-progress-notify-interval': {
    kind: 'duration',
    optional: true,
    help: "etcd 3.5's name of --watch-progress-notify-interval",
  },
  'experimental-initial-corrupt-check': {
    kind: 'boolean',
    default: false,
    help: "etcd 3.5's name of the feature gate InitialCorruptCheck",
  },
  'corrupt-check-time': {
    kind: 'duration',
    default: 0,
    help: "time between the leader's comparisons of all members' latest revision; 0 turns them off",
  },
  'experimental-corrupt-check-time': {
    kind: 'duration',
    optional: true,
    help: "etcd 3.5's name of --corrupt-check-time",
  },
  'experimental-compact-hash-check-enabled': {
    kind: 'boolean',
    default: false,
    help: "etcd 3.5's name of the feature gate CompactHashCheck",
  },
  'compact-hash-check-time': {
    kind: 'duration',
    default: 60_000,
    help: "time between the leader's comparisons of all members' compactions, with CompactHashCheck=true",
  },
  'experimental-compact-hash-check-time': {
    kind: 'duration',
    optional: true,
    help: "etcd 3.5's name of --compact-hash-check-time",
  },
  'feature-gates': {
    kind: 'list',
    default: [],
    help: 'InitialCorruptCheck=true and CompactHashCheck=true compare the data of members, at a start and after compactions',
  },
  'auto-compaction-mode': {
    kind: 'string',
    default: 'periodic',
    choices: ['periodic', 'revision'],
    help: 'unit of --auto-compaction-retention',
  },
  'auto-compaction-retention': {
    kind: 'string',
    default: '0',
    help: 'history that the leader keeps: a duration, or a number of hours or revisions; 0 leaves compaction to clients',
  },
  'tls-min-version': {
    kind: 'string',
    default: 'TLS1.3',
    choices: ['TLS1.2', 'TLS1.3'],
    help: 'oldest version of TLS that is served',
  },
  'tls-max-version': {
    kind: 'string',
    default: 'TLS1.3',
    choices: ['TLS1.2', 'TLS1.3'],
    help: 'newest version of TLS',
  },
  'cipher-suites': { kind: 'list', default: [], help: "cipher suites to allow with TLS 1.2, by IANA's names" },
  'enable-pprof': {
    kind: 'boolean',
    default: false,
    help: 'serve profiles below /debug/pprof/ on the client port, as --log-level=debug does too',
  },
  'log-level': {
    kind: 'string',
    default: 'info',
    choices: ['debug', 'info', 'warn', 'error', 'panic', 'fatal'],
    help: 'lowest level that is logged',
  },
  'unsafe-no-tls': {
    kind: 'boolean',
    default: false,
    help: 'for tests: be the only member, and serve anyone at http:// URLs on loopback, without certificates',
  },
  'unsafe-no-fsync': {
    kind: 'boolean',
    default: false,
    help: 'for tests: do not wait for the disk, so that a power failure loses or damages data',
  },
  bug: bugFlag,
  'allow-unsafe-tls': standInOption('as in etcd, an http:// URL or a missing CA lets anyone in'),
  'etcd-membership': standInOption(
    'derive IDs, join and check the data directory as etcd does, without further guards; a removed member exits with 0',
  ),
  'require-metrics-address': standInOption(
    'exit if the host lacks an address of --listen-metrics-urls, instead of waiting',
  ),
} as const satisfies FlagSpec;

export type StoreFlags = FlagValues<typeof flags>;

/** @throws Error if the flags contradict each other */
export function checkFlags(values: StoreFlags): void {
  const heartbeat = values['heartbeat-interval'];
  const election = values['election-timeout'];
  if (election < 5 * heartbeat) {
    throw new Error(
      `--election-timeout[${election}ms] should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`,
    );
  }
  for (const name of ['experimental-compact-hash-check-time', 'compact-hash-check-time'] as const) {
    const ms = values[name];
    if (ms !== undefined && ms <= 0) {
      throw new Error(`--${name} must be >0 (set to ${formatDuration(ms)})`);
    }
  }
  if (values['listen-peer-urls'].length !== 1) {
    throw new Error('Give exactly one --listen-peer-urls');
  }
}

export function warningsOf(values: StoreFlags): readonly string[] {
  const bytes = values['max-request-bytes'];
  const ofLimit = `--max-request-bytes=${bytes} has no effect: a request has at most ${REQUEST_BYTES_MAX} bytes`;
  return bytes > REQUEST_BYTES_MAX ? [ofLimit] : [];
}
