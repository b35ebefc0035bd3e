import { join } from 'node:path';
import {
  type Clock,
  type FaultInjector,
  type Health,
  type Logger,
  type Metrics,
  type Random,
  TlsClient,
} from '@wherry/daemon';
import { createEtcdApi, type EtcdApi } from '../etcd/server/etcd-api.ts';
import { bootstrapFromPeers } from '../peer/joining.ts';
import { PeerHub } from '../peer/peer-hub.ts';
import { NO_MEMBER, type NodeId } from '../raft/types.ts';
import { addressOf, bootstrapFromFlags, type ClusterFlags, checkDirectory } from '../replica/identity.ts';
import { type ReplicaOptions, replicaDefaults } from '../replica/options.ts';
import { publishAttributes } from '../replica/publish.ts';
import { type Bootstrap, type RecoveredMember, recoverMember } from '../replica/recovery.ts';
import { Replica } from '../replica/replica.ts';
import { Ticker } from '../replica/ticker.ts';
import { PEER_PROTOCOL } from '../schema/limits.ts';
import { type CallPeer, handleLeaseRequest, LeaseForwarding } from '../service/lease-forwarding.ts';
import { MemberOperations } from '../service/member-operations.ts';
import { clientPages } from '../service/pages.ts';
import { Requests } from '../service/requests.ts';
import type { Listener, TlsFiles } from '../transport/listen.ts';
import { lockDirectory } from '../wal/data-lock.ts';
import { faultyDisk } from '../wal/faulty-disk.ts';
import { openRealDisk } from '../wal/real-disk.ts';
import { RealSlabFiles } from '../wal/slab-files.ts';
import type { WalIdentity } from '../wal/wal.ts';
import type { BugParts } from './bugs.ts';
import { listenForClients } from './client-listener.ts';
import type { FramedSession } from './framed-session.ts';
import { addStoreMetrics, measuredDisk } from './store-metrics.ts';

/** Election timeouts without a leader before watches are ended, as in etcd. */
const ELECTIONS_WITHOUT_LEADER_MAX = 3;

export interface StoreServerOptions
  extends ClusterFlags,
    Pick<
      ReplicaOptions,
      'heartbeatMs' | 'electionMs' | 'preVote' | 'checkQuorum' | 'quotaBytes' | 'snapshotCount' | 'keptEntries'
    > {
  readonly listenClientUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  readonly listenPeerUrl: string;
  /** --initial-cluster-state=existing: with an empty directory, join a running cluster instead of bootstrapping one. */
  readonly joinsExisting?: boolean;
  /** If empty, the replicated peer URLs are kept. */
  readonly advertisePeerUrls: readonly string[];
  readonly clientTls: TlsFiles;
  readonly peerTls: TlsFiles;
  readonly peerCommonName: string | undefined;
}

export interface StoreServerParts {
  readonly pid: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly health: Health;
  readonly faults?: FaultInjector | undefined;
  readonly bugs?: BugParts;
  readonly onFatal: (error: unknown) => void;
}

export interface StoreServer {
  readonly replica: Replica;
  /** The client listeners, with their bound addresses. */
  readonly clients: readonly Listener[];
  close(): Promise<void>;
}

/** A joining member gets its identity from its peers; the members of a new cluster derive it from their flags. */
function bootstrap(
  options: StoreServerOptions,
  known: WalIdentity | undefined,
  { clock, logger }: StoreServerParts,
): Bootstrap | Promise<Bootstrap> {
  if (known !== undefined || !options.joinsExisting) return bootstrapFromFlags(options, known);
  const tls = new TlsClient(options.peerTls, { minVersion: 'TLSv1.3' });
  return bootstrapFromPeers(options, {
    connect: (address) => tls.connect({ ...address, ALPNProtocols: [PEER_PROTOCOL] }),
    clock,
    logger,
    ownPeerUrls: options.advertisePeerUrls,
  });
}

/** Recovers a member, connects it to its peers and serves clients. If a step fails, everything opened is closed. */
export async function startStoreServer(options: StoreServerOptions, parts: StoreServerParts): Promise<StoreServer> {
  const { clock, random, logger, metrics, health, faults, bugs = {}, onFatal } = parts;
  const opened: (() => Promise<void>)[] = [];
  const close = async () => {
    for (const end of opened.splice(0).reverse()) await end();
  };
  try {
    opened.push(await lockDirectory(options.dataDir, parts.pid));
    const real = await openRealDisk(join(options.dataDir, 'member'));
    const faulty = faults === undefined ? real : faultyDisk(real, faults.registry, clock);
    const disk = measuredDisk(bugs.disk?.(faulty) ?? faulty, metrics, () => clock.monotonicMs());
    const files = new RealSlabFiles(join(options.dataDir, 'slabs'), logger, onFatal);
    opened.push(() => files.close());
    const recovered = await recoverMember(disk, (known) => bootstrap(options, known, parts), logger, files);
    // No closure may refer to `recovered`: its entries would keep the whole WAL in memory.
    const { wal } = recovered;
    opened.push(() => wal.close());
    checkDirectory(options, recovered);
    const { identity } = recovered;
    const peers = await openPeers(options, recovered, parts);
    opened.push(() => peers.close());
    const { heartbeatMs, electionMs, preVote, checkQuorum, quotaBytes, snapshotCount, keptEntries } = options;
    const memberId = identity.memberId as NodeId;
    const limits = {
      ...replicaDefaults,
      heartbeatMs,
      electionMs,
      preVote,
      checkQuorum,
      quotaBytes,
      snapshotCount,
      keptEntries,
    };
    const replica = Replica.resume(
      { clusterId: identity.clusterId, memberId, ...limits },
      { disk, files, mayBlock: true, peers, clock, random, logger, onFatal, Raft: bugs.Raft },
      { ...recovered, persisted: bugs.persisted?.(recovered.persisted) ?? recovered.persisted },
    );
    if (bugs.read !== undefined) replica.read = bugs.read;
    opened.push(() => replica.close());
    opened.push(publishAttributes(replica, clock, options));
    addStoreMetrics(metrics, replica);
    health.addReady('leader', () => (replica.raft.leader === NO_MEMBER ? 'no leader' : undefined));
    health.addReady('space', () => (replica.hasSpace ? undefined : 'NOSPACE alarm'));
    const sessions = new Set<FramedSession>();
    const requests = new Requests(replica, random);
    const callPeer: CallPeer = (member, payload) => peers.request(member, payload);
    requests.forwardWith(new LeaseForwarding(replica, callPeer));
    const cluster = new MemberOperations({ replica, requests, callPeer, clock, random });
    peers.onRequest((payload) => cluster.answer(payload) ?? handleLeaseRequest(requests, payload));
    const onRequest = countRequests(metrics);
    const pages = clientPages(replica, health, metrics);
    const grpc = createEtcdApi({ replica, requests, cluster, clock, logger, onRequest, pages });
    const listenerParts = { replica, requests, clock, logger, sessions, grpc, onRequest };
    const clients: Listener[] = [];
    opened.push(endWatchesWithoutLeader(replica, sessions, grpc, clock));
    for (const url of options.listenClientUrls) {
      const listener = await listenForClients(addressOf(url), options.clientTls, listenerParts);
      opened.push(() => listener.close());
      clients.push(listener);
    }
    logger.info(
      { member: memberId.toString(16), cluster: identity.clusterId.toString(16), revision: replica.mvcc.revision },
      'serving',
    );
    wal.ensureReserve();
    return { replica, clients, close };
  } catch (error) {
    await close();
    throw error;
  }
}

function openPeers(
  options: StoreServerOptions,
  { identity }: RecoveredMember,
  { clock, random, logger, faults }: StoreServerParts,
): Promise<PeerHub> {
  return PeerHub.open({
    clusterId: identity.clusterId,
    self: identity.memberId as NodeId,
    incarnation: 1 + random.integer(2 ** 48),
    ownPeerUrls: options.advertisePeerUrls,
    flagUrls: new Map(options.initialCluster.map(({ name, peerUrl }) => [name, peerUrl])),
    listen: addressOf(options.listenPeerUrl),
    tls: options.peerTls,
    allowedCommonName: options.peerCommonName,
    faults,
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
  clock: Clock,
): () => Promise<void> {
  const everyMs = replica.options.electionMs;
  let leaderless = 0;
  const ticker = new Ticker(clock, everyMs, () => {
    leaderless = replica.raft.leader === NO_MEMBER ? leaderless + 1 : 0;
    if (leaderless !== ELECTIONS_WITHOUT_LEADER_MAX) return;
    for (const session of sessions) session.endWatches('noLeader');
    grpc.leaderLost();
  });
  ticker.start();
  return async () => ticker.stop();
}

function countRequests(metrics: Metrics): () => void {
  const counter = metrics.counter('wherry_store_client_requests_total', 'Frames received from clients.');
  return () => counter.inc();
}
