import { bugParts, Health, type Host } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { parseInitialCluster } from '../replica/identity.ts';
import { replicaDefaults, requestTimeoutMs } from '../replica/options.ts';
import { REQUEST_BYTES_MAX } from '../schema/limits.ts';
import { compactionSchedule, compactOnSchedule } from './auto-compaction.ts';
import { bugs } from './bugs.ts';
import { readGates } from './feature-gates.ts';
import { checkFlags, type StoreFlags } from './flags.ts';
import { failureParts } from './mitigations.ts';
import type { StorePlatform } from './platform.ts';
import { type StoreServer, startStoreServer } from './store-server.ts';

/** etcd has the same minimum. */
const PROGRESS_MS_MIN = 100;

/** Starts a member, for `main.ts` and for the simulation. It runs until the host's scope closes. */
export async function runMember(values: StoreFlags, host: Host, platform: StorePlatform): Promise<StoreServer> {
  checkFlags(values);
  const { clock, random, logger, metrics, faults } = host;
  const listenPeerUrl = values['listen-peer-urls'][0] ?? '';
  const advertised = values['initial-advertise-peer-urls'];
  const initialCluster = parseInitialCluster(
    values['initial-cluster']?.join(',') ?? `${values.name}=${advertised?.[0] ?? listenPeerUrl}`,
  );
  const own = initialCluster.find(({ name }) => name === values.name);
  const schedule = compactionSchedule(values['auto-compaction-mode'], values['auto-compaction-retention']);
  const progressMs = values['experimental-watch-progress-notify-interval'] ?? values['watch-progress-notify-interval'];
  const gates = readGates(values['feature-gates']);
  const checksCompactions = values['experimental-compact-hash-check-enabled'] || gates.compactHashCheck;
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
      forcesNewCluster: values['force-new-cluster'],
      advertisePeerUrls: advertised ?? (own === undefined ? [] : [own.peerUrl]),
      heartbeatMs: values['heartbeat-interval'],
      electionMs: values['election-timeout'],
      firstElectionMsMax: values['max-startup-wait'],
      preVote: values['pre-vote'],
      checkQuorum: values['check-quorum'],
      quotaBytes: quotaOf(values['quota-backend-bytes']),
      requestLimits: {
        bytesMax: Math.min(values['max-request-bytes'], REQUEST_BYTES_MAX),
        txnOpsMax: values['max-txn-ops'],
      },
      keptEntries: values['snapshot-catchup-entries'],
      progressMs: progressMs > 0 ? Math.max(progressMs, PROGRESS_MS_MIN) : undefined,
      initialCorruptCheck: values['experimental-initial-corrupt-check'] || gates.initialCorruptCheck,
      startsAsEtcd: values['etcd-membership'],
      hasExtensiveMetrics: values.metrics === 'extensive',
      servesProfiles: values['enable-pprof'] || values['log-level'] === 'debug',
      snapshotCount: values['snapshot-count'],
    },
    {
      clock,
      random,
      logger,
      metrics,
      faults,
      bugs: bugParts(bugs, values.bug, faults),
      failures: failureParts(host),
      health: new Health(),
      platform,
    },
  );
  host.scope.onClose(() => server.close());
  host.scope.shutdownMsMax += requestTimeoutMs(values['election-timeout']);
  // As work of the scope this ends before anything is closed, so the metrics and health checks are served meanwhile.
  host.scope.run('draining clients', async (signal) => {
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    await server.drain();
  });
  if (schedule) {
    host.scope.run('auto compaction', (signal) => compactOnSchedule(schedule, server.replica, host, signal));
  }
  const corruptCheckMs = values['experimental-corrupt-check-time'] ?? values['corrupt-check-time'];
  if (corruptCheckMs > 0) {
    logger.info({ interval: formatDuration(corruptCheckMs) }, 'enabled corruption checking');
    host.scope.run('corruption check', (signal) => server.corruption.repeat('periodicCheck', corruptCheckMs, signal));
  }
  if (checksCompactions) {
    const everyMs = values['experimental-compact-hash-check-time'] ?? values['compact-hash-check-time'];
    host.scope.run('compaction hash check', (signal) => server.corruption.repeat('compactHashCheck', everyMs, signal));
  }
  return server;
}

function quotaOf(flag: number): number {
  return flag < 0 ? Number.MAX_SAFE_INTEGER : flag || replicaDefaults.quotaBytes;
}
