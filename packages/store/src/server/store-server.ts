import {
  type Clock,
  declareWait,
  type FaultInjector,
  type Health,
  type Host,
  type Logger,
  logWait,
  type Metrics,
  type Random,
  routineClock,
} from '@wherry/daemon';
import { CallMetrics } from '../diagnostics/call-metrics.ts';
import { healthReports } from '../diagnostics/health-reports.ts';
import { RaftEvents } from '../diagnostics/raft-events.ts';
import { slowRanges } from '../diagnostics/slow-ranges.ts';
import { createEtcdApi, type EtcdApi } from '../etcd/server/etcd-api.ts';
import { forceNewCluster } from '../operator/force-new-cluster.ts';
import { bootstrapAsEtcd, joinAsEtcd } from '../peer/etcd-bootstrap.ts';
import { answerSnapshotRequest, fetchState } from '../peer/fetch-state.ts';
import { bootstrapFromPeers, type JoiningParts } from '../peer/joining.ts';
import { PeerHub } from '../peer/peer-hub.ts';
import { NO_MEMBER, type NodeId } from '../raft/types.ts';
import { type Address, addressOf, bootstrapFromFlags, type ClusterFlags, checkDirectory } from '../replica/identity.ts';
import { Ticker } from '../replica/loop/ticker.ts';
import { peerDialTimeoutMs, type ReplicaOptions, replicaDefaults, requestTimeoutMs } from '../replica/options.ts';
import { type Bootstrap, type RecoveredMember, recoverMember } from '../replica/recovery.ts';
import { Replica } from '../replica/replica.ts';
import { handleLeaseRequest } from '../service/forwarded-leases.ts';
import { type CallPeer, LeaseForwarding } from '../service/lease-forwarding.ts';
import { MemberOperations } from '../service/member-operations.ts';
import type { Pages } from '../service/page.ts';
import { clientPages, withProfiles } from '../service/pages.ts';
import { type RequestLimits, Requests } from '../service/requests.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import type { ClientListener } from '../transport/listen.ts';
import type { Disk } from '../wal/disk.ts';
import { faultyDisk } from '../wal/faulty-disk.ts';
import { ForeignData, isSegmentName, type WalIdentity } from '../wal/recovery.ts';
import type { BugParts } from './bugs.ts';
import { ClientGate } from './client-gate.ts';
import { CorruptionChecker } from './corruption-check.ts';
import { FramedSession } from './framed-session.ts';
import { MemberHashes } from './member-hashes.ts';
import { type FailureParts, failureParts } from './mitigations.ts';
import type { MemberData, RunningMember, StorePlatform } from './platform.ts';
import { publishAttributes } from './publish.ts';
import { drainClients, handOverLeadership } from './start-and-stop.ts';
import { addStoreMetrics, measuredDisk } from './store-metrics.ts';

/** Election timeouts without a leader before watches are ended, as in etcd. */
const ELECTIONS_WITHOUT_LEADER_MAX = 3;
const WITHOUT_LEADER = declareWait({
  id: 'watch-without-leader',
  kind: 'period',
  reason: 'a member had no leader until it ended its watches',
  setting: '3 × --election-timeout',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc/interceptor.go, monitorLeader',
    length: '3 s (three times --election-timeout)',
  },
  standing: {
    kind: 'unchecked',
    why: "The API server's retries hide from its clients when a member has ended a watch.",
  },
});

export interface StoreServerOptions
  extends ClusterFlags,
    Pick<
      ReplicaOptions,
      | 'heartbeatMs'
      | 'electionMs'
      | 'firstElectionMsMax'
      | 'preVote'
      | 'checkQuorum'
      | 'quotaBytes'
      | 'snapshotCount'
      | 'keptEntries'
      | 'progressMs'
    > {
  readonly listenClientUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  readonly listenPeerUrl: string;
  /** --initial-cluster-state=existing: with an empty directory, join a running cluster instead of bootstrapping one. */
  readonly joinsExisting?: boolean;
  readonly forcesNewCluster?: boolean;
  readonly hasExtensiveMetrics?: boolean;
  readonly requestLimits?: RequestLimits;
  readonly initialCorruptCheck?: boolean;
  /** Whether the client port serves /debug/pprof. */
  readonly servesProfiles?: boolean | undefined;
  /** If empty, the replicated peer URLs are kept. */
  readonly advertisePeerUrls: readonly string[];
}

export interface StoreServerParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly health: Health;
  readonly faults?: FaultInjector | undefined;
  readonly bugs?: BugParts;
  /** By default the member has no mitigation. */
  readonly failures?: FailureParts;
  readonly platform: StorePlatform;
}

export interface StoreServer extends RunningMember {
  /** The client listeners, with their bound addresses. */
  readonly clients: readonly ClientListener[];
  readonly links: PeerHub['links'];
  /** What --listen-metrics-urls serve. */
  readonly metricsPages: Pages;
  readonly corruption: CorruptionChecker;
  /** Refuses new requests, and serves the open ones for up to the request timeout. It comes before an orderly `close`. */
  drain(): Promise<void>;
  close(): Promise<void>;
}

/** A joining member gets its identity from its peers; the members of a new cluster derive it from their flags. */
function bootstrap(
  options: StoreServerOptions,
  { clock, logger, platform }: StoreServerParts,
): Bootstrap | Promise<Bootstrap> {
  const joining: JoiningParts = {
    connect: (address) => platform.peers.connect(address),
    clock,
    logger,
    ownPeerUrls: options.advertisePeerUrls,
  };
  if (options.startsAsEtcd) {
    return options.joinsExisting ? joinAsEtcd(options, joining) : bootstrapAsEtcd(options, joining);
  }
  return options.joinsExisting ? bootstrapFromPeers(options, joining) : bootstrapFromFlags(options);
}

function migrateLog(data: MemberData, owner: WalIdentity): Bootstrap {
  if (data.migrateLog === undefined) {
    throw new ForeignData(`Cannot use ${data.disk.path}: it has no cluster state`);
  }
  return data.migrateLog(owner);
}

/** Recovers a member, connects it to its peers and serves clients. If a step fails, everything opened is closed. */
export async function startStoreServer(options: StoreServerOptions, parts: StoreServerParts): Promise<StoreServer> {
  const { clock, random, logger, metrics, health, faults, bugs = {}, failures = failureParts({}), platform } = parts;
  const opened: (() => Promise<void>)[] = [];
  const close = async () => {
    for (const end of opened.splice(0).reverse()) {
      await end();
    }
  };
  try {
    const data = await platform.openData(options.dataDir, options);
    opened.push(() => data.close());
    const { files, mayBlock } = data;
    const faulty = faults === undefined ? data.disk : faultyDisk(data.disk, faults.registry, clock);
    const disk = measuredDisk(bugs.disk?.(faulty) ?? faulty, parts);
    const recover = (): Promise<RecoveredMember> =>
      recoverMember(
        disk,
        (known) => (known === undefined ? bootstrap(options, parts) : migrateLog(data, known)),
        logger,
        files,
        (owner) => checkDirectory(options, owner),
      );
    // As in etcd, the flag means nothing in an empty directory.
    if (options.forcesNewCluster && (await disk.list()).some(isSegmentName)) {
      await forceNewCluster(disk, await recover(), logger);
    }
    if (data.endPurge !== undefined) {
      await replaceState(options, disk, await recover(), parts);
      await data.endPurge();
    }
    const recovered = await recover();
    // No closure may refer to `recovered`: its entries would keep the whole WAL in memory.
    const { wal } = recovered;
    opened.push(() => wal.close());
    const { identity } = recovered;
    const databaseSize = await failures.openDatabaseSize(disk);
    const hub = await openPeers(options, recovered, parts);
    opened.push(() => hub.close());
    const peers = platform.wrapPeers?.(hub) ?? hub;
    const { heartbeatMs, electionMs, preVote, checkQuorum, quotaBytes, snapshotCount, keptEntries } = options;
    const memberId = identity.memberId as NodeId;
    const limits = {
      ...replicaDefaults,
      heartbeatMs,
      electionMs,
      preVote,
      checkQuorum,
      ...failures.options,
      quotaBytes,
      snapshotCount,
      keptEntries,
      progressMs: options.progressMs,
      firstElectionMsMax: options.firstElectionMsMax,
    };
    const hashes = new MemberHashes(parts);
    const replica = Replica.resume(
      { clusterId: identity.clusterId, memberId, ...limits },
      {
        disk,
        files,
        mayBlock,
        peers,
        clock,
        random,
        logger,
        events: new RaftEvents(
          { memberId, heartbeatMs, electionMs, requestTimeoutMs: requestTimeoutMs(electionMs) },
          parts,
        ),
        beforeCompaction: (mvcc, revision) => {
          hashes.recordCompaction(mvcc, revision).catch(platform.onFatal);
        },
        onFatal: platform.onFatal,
        Raft: bugs.Raft,
        LeaderLoss: failures.LeaderLoss,
        holdsOutput: failures.holdsOutput,
        fullDisk: failures.fullDisk,
        databaseSize,
      },
      { ...recovered, persisted: bugs.persisted?.(recovered.persisted) ?? recovered.persisted },
    );
    if (bugs.read !== undefined) {
      replica.read = bugs.read;
    }
    opened.push(() => replica.close());
    opened.push(() => handOverLeadership(replica));
    // In etcd only `member update` changes a peer URL.
    opened.push(
      publishAttributes(replica, clock, options.startsAsEtcd ? { ...options, advertisePeerUrls: [] } : options),
    );
    addStoreMetrics(metrics, replica);
    health.addReady('leader', () => (replica.raft.leader === NO_MEMBER ? 'no leader' : undefined));
    health.addReady('space', () => (replica.hasSpace ? undefined : 'NOSPACE alarm'));
    const sessions = new Set<FramedSession>();
    const requests = new Requests(replica, random, slowRanges(parts), options.requestLimits);
    const callPeer: CallPeer = (member, payload) => hub.request(member, payload);
    requests.forwardWith(new LeaseForwarding(replica, callPeer));
    const cluster = new MemberOperations({
      replica,
      requests,
      callPeer,
      clock,
      random,
      logger,
      alarmsNeedQuorum: options.startsAsEtcd,
      allowsPlainPeers: options.startsAsEtcd,
    });
    const corruption = new CorruptionChecker({ replica, hashes, callPeer, clock, logger });
    hub.onRequest(
      (payload) =>
        cluster.answer(payload) ??
        hashes.answer(payload, replica) ??
        answerSnapshotRequest(payload, replica) ??
        handleLeaseRequest(requests, payload),
    );
    const onRequest = countRequests(metrics);
    const reports = healthReports(parts);
    const metricsPages = clientPages(replica, health, metrics, reports);
    const profiles = options.servesProfiles === true ? platform.profiles?.(clock) : undefined;
    const pages = withProfiles(metricsPages, profiles);
    const calls = new CallMetrics(parts, options.hasExtensiveMetrics === true);
    const grpc = createEtcdApi({ replica, requests, cluster, clock, logger, onRequest, calls, pages });
    const gate = new ClientGate(logger);
    const mayServe = failures.mayServe(replica);
    const checked = options.initialCorruptCheck ? mayServe.then(() => corruption.initialCheck()) : mayServe;
    checked.then(() => gate.open(), platform.onFatal);
    const openSession = (stream: ByteStream): FramedSession => {
      const session = new FramedSession(stream, { replica, requests, clock, logger, onRequest, calls });
      sessions.add(session);
      stream.on('close', () => sessions.delete(session));
      return session;
    };
    const member: RunningMember = {
      replica,
      requests,
      cluster,
      health,
      grpc,
      admit: (stream, serve) => gate.admit(stream, serve),
      serveFrames: (stream) => gate.admit(stream, () => openSession(stream)),
    };
    const clients: ClientListener[] = [];
    opened.push(endWatchesWithoutLeader(replica, sessions, grpc, { clock, logger }));
    for (const url of options.listenClientUrls) {
      const listener = await platform.listenForClients(addressOf(url), member);
      opened.push(() => listener.close());
      clients.push(listener);
    }
    logger.info(
      { member: memberId.toString(16), cluster: identity.clusterId.toString(16), revision: replica.mvcc.revision },
      'serving',
    );
    wal.ensureReserve();
    const drain = (): Promise<void> => drainClients(clients, gate, requestTimeoutMs(electionMs), parts);
    return { ...member, clients, links: hub.links, corruption, metricsPages, drain, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Without a leader among the others the member keeps its data, which may be the only copy. */
async function replaceState(
  options: StoreServerOptions,
  disk: Disk,
  recovered: RecoveredMember,
  parts: StoreServerParts,
): Promise<void> {
  const { clock, logger, platform } = parts;
  const flagged = options.initialCluster.map(({ peerUrl }) => peerUrl);
  const known = [...flagged, ...recovered.cluster.members.flatMap((member) => member.peerUrls)];
  const peerUrls = [...new Set(known)].filter((url) => !options.advertisePeerUrls.includes(url));
  let hub: PeerHub | undefined;
  try {
    hub = await openPeers(options, recovered, parts);
    const connect = (address: Address) => platform.peers.connect(address);
    if (await fetchState(recovered, { disk, hub, peerUrls, connect, clock, logger })) {
      logger.info({}, "member/snap was removed; replaced the data with the leader's snapshot");
    } else {
      logger.warn({ peerUrls }, 'member/snap was removed, but no leader has sent a snapshot; keeping the data');
    }
  } finally {
    await hub?.close();
    recovered.mvcc.discard();
    await recovered.wal.close();
  }
}

function openPeers(
  options: StoreServerOptions,
  { identity }: RecoveredMember,
  { clock, random, logger, platform }: StoreServerParts,
): Promise<PeerHub> {
  return PeerHub.open({
    clusterId: identity.clusterId,
    self: identity.memberId as NodeId,
    incarnation: 1 + random.integer(2 ** 48),
    ownPeerUrls: options.advertisePeerUrls,
    hidesEmptyLog: options.startsAsEtcd,
    probesListedUrls: options.startsAsEtcd,
    flagUrls: new Map(options.startsAsEtcd ? [] : options.initialCluster.map(({ name, peerUrl }) => [name, peerUrl])),
    dialTimeoutMs: peerDialTimeoutMs(options.electionMs),
    listen: addressOf(options.listenPeerUrl),
    network: platform.peers,
    clock,
    logger,
  });
}

/**
 * A member that stays without a leader is probably partitioned, and its watches would stall silently. Ending them makes
 * clients try another member (etcd's require-leader).
 */
function endWatchesWithoutLeader(
  replica: Replica,
  sessions: ReadonlySet<FramedSession>,
  grpc: EtcdApi,
  { clock, logger }: Pick<Host, 'clock' | 'logger'>,
): () => Promise<void> {
  const everyMs = replica.options.electionMs;
  let leaderless = 0;
  const ticker = new Ticker(routineClock(clock), everyMs, () => {
    leaderless = replica.raft.leader === NO_MEMBER ? leaderless + 1 : 0;
    if (leaderless !== ELECTIONS_WITHOUT_LEADER_MAX) {
      return;
    }
    logWait(logger, { ...WITHOUT_LEADER, ms: leaderless * everyMs });
    for (const session of sessions) {
      session.endWatches('noLeader');
    }
    grpc.leaderLost();
  });
  ticker.start();
  return async () => ticker.stop();
}

function countRequests(metrics: Metrics): () => void {
  const counter = metrics.counter('wherry_store_client_requests_total', 'Frames received from clients.');
  return () => counter.inc();
}
