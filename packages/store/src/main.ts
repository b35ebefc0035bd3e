import { readFile } from 'node:fs/promises';
import {
  bugFlag,
  bugParts,
  type FlagSpec,
  type FlagValues,
  Health,
  type Host,
  runDaemon,
  startOpsServer,
} from '@wherry/daemon';
import { INITIAL_CLUSTER_TOKEN, parseInitialCluster } from './replica/identity.ts';
import { replicaDefaults } from './replica/options.ts';
import { bugs } from './server/bugs.ts';
import { raisePriority } from './server/priority.ts';
import { startStoreServer } from './server/store-server.ts';
import { healthPage } from './service/pages.ts';
import { raftPage } from './service/raft-page.ts';
import type { TlsFiles } from './transport/listen.ts';

/** Flag names are etcd's. Plain HTTP and disabling client certificates are not supported. */
const flags = {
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

async function start(values: FlagValues<typeof flags>, host: Host): Promise<void> {
  checkFlags(values);
  try {
    await raisePriority();
  } catch (error) {
    host.logger.debug({ err: error }, 'not permitted to raise the process priority');
  }
  const health = new Health();
  const listenPeerUrl = values['listen-peer-urls'][0] ?? '';
  const advertised = values['initial-advertise-peer-urls'];
  const initialCluster = parseInitialCluster(
    values['initial-cluster']?.join(',') ?? `${values.name}=${advertised?.[0] ?? listenPeerUrl}`,
  );
  const own = initialCluster.find(({ name }) => name === values.name);
  const [clientTls, peerTls] = await Promise.all([
    readTls(values['trusted-ca-file'], values['cert-file'], values['key-file']),
    readTls(values['peer-trusted-ca-file'], values['peer-cert-file'], values['peer-key-file']),
  ]);
  const server = await startStoreServer(
    {
      name: values.name,
      dataDir: values['data-dir'],
      initialCluster,
      initialClusterToken: values['initial-cluster-token'],
      listenClientUrls: values['listen-client-urls'],
      advertiseClientUrls: values['advertise-client-urls'] ?? values['listen-client-urls'],
      listenPeerUrl,
      joinsExisting: values['initial-cluster-state'] === 'existing',
      advertisePeerUrls: advertised ?? (own === undefined ? [] : [own.peerUrl]),
      clientTls,
      peerTls,
      peerCommonName: values['peer-cert-allowed-cn'],
      heartbeatMs: values['heartbeat-interval'],
      electionMs: values['election-timeout'],
      preVote: values['pre-vote'],
      checkQuorum: values['check-quorum'],
      quotaBytes: values['quota-backend-bytes'] === 0 ? replicaDefaults.quotaBytes : values['quota-backend-bytes'],
      keptEntries: values['snapshot-catchup-entries'],
      snapshotCount: values['snapshot-count'],
    },
    {
      pid: process.pid,
      clock: host.clock,
      random: host.random,
      logger: host.logger,
      metrics: host.metrics,
      faults: host.faults,
      bugs: bugParts(bugs, values.bug, host.faults),
      health,
      onFatal: (error) => {
        host.logger.error({ err: error }, 'cannot go on');
        process.exit(1);
      },
    },
  );
  host.scope.onClose(() => server.close());
  for (const url of values['listen-metrics-urls']) {
    const { hostname, port } = new URL(url);
    const ops = await startOpsServer({
      host: hostname.replace(/^\[|\]$/g, ''),
      port: Number(port),
      health,
      metrics: host.metrics,
      // etcd's /health endpoint, and /raft, which etcd does not have.
      extra: (request, response) => {
        if (request.url === '/raft') {
          response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(raftPage(server.replica)));
          return;
        }
        const { status, type, body } = healthPage(server.replica);
        const known = request.url === '/health';
        response.writeHead(known ? status : 404, { 'content-type': type });
        response.end(known ? body : '{}');
      },
    });
    host.scope.onClose(() => ops.close());
  }
}

function checkFlags(values: FlagValues<typeof flags>): void {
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

async function readTls(ca: string, cert: string, key: string): Promise<TlsFiles> {
  const [caText, certText, keyText] = await Promise.all([ca, cert, key].map((path) => readFile(path, 'utf8')));
  return { ca: caText ?? '', cert: certText ?? '', key: keyText ?? '' };
}

// The same bundle runs the operations of `wherry store`, so they need no second program.
if (process.argv[2] === 'operate') {
  const { operate } = await import('./operator/operate.ts');
  process.stdout.write(`${JSON.stringify(await operate(process.argv[3] ?? ''))}\n`);
} else runDaemon({ name: 'store', flags, faultKinds: ['disk'], start });
