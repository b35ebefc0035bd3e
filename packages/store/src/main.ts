// The store, a replicated key-value store with revisions, in etcd's role.
//
// The problem. All of a cluster's state must outlast the loss of a machine, and every reader must see its changes in
// one order.
//
// The idea. The members agree on a log by Raft, and each applies that log to its own copy of the keys. Every change
// gets a revision, from which a watch can go on.
//
// The invariant. A write is acknowledged only when it is on the disks of a quorum.
//
// Read on in raft/raft.ts and mvcc/mvcc.ts. Upstream: etcd.

import { type Host, runDaemon } from '@wherry/daemon';
import { watchPresence } from './directory/presence.ts';
import { probePeers } from './peer/prober.ts';
import { listenForMetrics } from './server/client-listener.ts';
import { isRemoval, PANIC, reportFatal } from './server/fatal-error.ts';
import { readGates } from './server/feature-gates.ts';
import { flags, type StoreFlags, warningsOf } from './server/flags.ts';
import { listenOnceAvailable } from './server/late-address.ts';
import { type NodePlatformParts, nodePlatform, platformWithoutTls } from './server/node-platform.ts';
import type { StorePlatform } from './server/platform.ts';
import { raisePriority } from './server/priority.ts';
import { runMember } from './server/run.ts';
import { fixedFlags, logLevel, standIn } from './server/stand-in.ts';
import { checkTlsFlags, tlsFlagsOf } from './server/tls-flags.ts';
import { readCertificates } from './transport/certificates.ts';
import { CorruptFile } from './wal/disk.ts';

async function start(values: StoreFlags, host: Host): Promise<void> {
  try {
    await serve(values, host);
  } catch (error) {
    if (error instanceof CorruptFile && error.isPanic) {
      host.logger.fatal?.({ err: { message: error.message } }, 'start failed');
      process.exit(PANIC);
    }
    if (isRemoval(error)) {
      process.exit(reportFatal(error, values, host.logger));
    }
    host.logger.warn({ err: error }, 'failed to start etcd');
    throw error;
  }
}

async function serve(values: StoreFlags, host: Host): Promise<void> {
  try {
    await raisePriority();
  } catch (error) {
    host.logger.debug({ err: error }, 'not permitted to raise the process priority');
  }
  const tls = values['unsafe-no-tls'] ? undefined : await readBothSides(values, host);
  const server = await runMember(values, host, platformOf(values, tls, host));
  host.scope.run('prober', (signal) => probePeers(server, host, signal));
  host.scope.run('data directory', (signal) => watchPresence(values['data-dir'], host.clock, signal));
  for (const url of values['listen-metrics-urls']) {
    const open = () => listenForMetrics(url, tls?.clientTls, server);
    if (values['require-metrics-address']) {
      host.scope.onClose(await open());
    } else {
      await listenOnceAvailable(url, open, host);
    }
  }
}

type Certificates = Pick<NodePlatformParts, 'clientTls' | 'peerTls'>;

function platformOf(values: StoreFlags, tls: Certificates | undefined, host: Host): StorePlatform {
  const { logger, faults } = host;
  const onFatal = (error: unknown): never => process.exit(reportFatal(error, values, host.logger));
  const common = {
    pid: process.pid,
    logger,
    onFatal,
    skipsSync: values['unsafe-no-fsync'],
  };
  if (tls === undefined) {
    return platformWithoutTls(common);
  }
  const peerCommonName = values['peer-cert-allowed-cn'];
  return nodePlatform({ ...common, ...tls, peerCommonName, allowsPlain: values['allow-unsafe-tls'], faults });
}

function check(values: StoreFlags): readonly string[] {
  return [...checkTlsFlags(values), ...warningsOf(values), ...readGates(values['feature-gates']).warnings];
}

async function readBothSides(values: StoreFlags, host: Host): Promise<Certificates> {
  const [clientTls, peerTls] = await Promise.all([
    readCertificates(tlsFlagsOf('client', values), host),
    readCertificates(tlsFlagsOf('peer', values), host),
  ]);
  return { clientTls, peerTls };
}

// The same bundle runs the operations of `wherry store`, so they need no second program.
if (process.argv[2] === 'operate') {
  const [{ operate }, { nodeMachine }] = await Promise.all([
    import('./operator/operate.ts'),
    import('./operator/node-machine.ts'),
  ]);
  const result = await operate(nodeMachine, JSON.parse(process.argv[3] ?? ''));
  process.stdout.write(`${JSON.stringify(result)}\n`);
} else {
  runDaemon({
    name: 'store',
    standIn,
    readsFeatureGates: true,
    notifiesSystemd: true,
    flags,
    fixedFlags,
    logLevel,
    faultKinds: ['disk'],
    check,
    start,
  });
}
