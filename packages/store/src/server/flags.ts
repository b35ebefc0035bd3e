import { bugFlag, type FlagSpec, type FlagValues } from '@wherry/daemon';
import { INITIAL_CLUSTER_TOKEN } from '../replica/identity.ts';
import { replicaDefaults } from '../replica/options.ts';

/** Flag names are etcd's. Plain HTTP and disabling client certificates are not supported. */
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
  'cert-file': { kind: 'string', help: 'server certificate for clients' },
  'key-file': { kind: 'string', help: 'private key of --cert-file' },
  'trusted-ca-file': { kind: 'string', help: 'CA that must have signed client certificates' },
  'client-cert-auth': { kind: 'boolean', default: true, help: 'require certificates; cannot be turned off' },
  'peer-cert-file': { kind: 'string', help: 'certificate for peer connections' },
  'peer-key-file': { kind: 'string', help: 'private key of --peer-cert-file' },
  'peer-trusted-ca-file': { kind: 'string', help: 'CA that must have signed peer certificates' },
  'peer-cert-allowed-cn': { kind: 'string', optional: true, help: 'common name required in peer certificates' },
  'peer-client-cert-auth': { kind: 'boolean', default: true, help: 'require certificates; cannot be turned off' },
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
  'pre-vote': { kind: 'boolean', default: replicaDefaults.preVote, help: 'run a PreVote before starting a new term' },
  'check-quorum': {
    kind: 'boolean',
    default: replicaDefaults.checkQuorum,
    help: 'a leader steps down when a quorum stops responding',
  },
  'quota-backend-bytes': {
    kind: 'integer',
    default: 0,
    min: 0,
    help: 'size limit of the state in bytes; 0 means 2 GiB',
  },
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
    help: 'HTTP URLs that serve /metrics, /health, /readyz and /raft',
  },
  bug: bugFlag,
} as const satisfies FlagSpec;

export type StoreFlags = FlagValues<typeof flags>;

/** @throws Error if the flags contradict each other */
export function checkFlags(values: StoreFlags): void {
  const heartbeat = values['heartbeat-interval'];
  const election = values['election-timeout'];
  if (!values['client-cert-auth'] || !values['peer-client-cert-auth']) {
    throw new Error('Cannot turn client certificates off: they are the only authentication of the store');
  }
  if (election < 5 * heartbeat) {
    throw new Error(`--election-timeout ${election} must be at least 5 times --heartbeat-interval ${heartbeat}`);
  }
  if (values['listen-peer-urls'].length !== 1) throw new Error('Give exactly one --listen-peer-urls');
}
