// Thousands of simulated nodes as one process.

import { readFile } from 'node:fs/promises';
import { ApiClient, DelegatedAccess, readConnection, undiciTransport } from '@wherry/client';
import { type FlagValues, type Host, runDaemon } from '@wherry/daemon';
import { serveHealthz } from '../config/healthz.ts';
import { parseLabels, parseTaint } from '../config/plan/node-flags.ts';
import { systemInfo } from '../host/machine-info.ts';
import { accessAges } from '../server/authorize.ts';
import { KubeletServer } from '../server/kubelet-server.ts';
import { hollowFlags } from './flags.ts';
import { type HollowNodesConfig, startHollowNodes } from './hollow-nodes.ts';
import { hollowAddress } from './plan/address.ts';
import { certificatesByAddress } from './serving-certificates.ts';

type Flags = FlagValues<typeof hollowFlags>;

/** Longer than the five minutes between the scrapes of 5,000 nodes. A resumed handshake takes 2 ms instead of 5. */
const sessionSeconds = 3_600;

runDaemon({ name: 'hollow-nodes', flags: hollowFlags, cachesPods: true, start });

function configOf(flags: Flags): HollowNodesConfig {
  return {
    count: flags['hollow-nodes'],
    prefix: flags['hollow-node-prefix'],
    network: flags['node-network'],
    labels: parseLabels(flags['node-labels']),
    taints: flags['register-with-taints'].map(parseTaint),
    podsMax: flags['max-pods'],
    cpu: flags.cpu,
    memory: flags.memory,
    port: flags.port,
    leaseSeconds: flags['node-lease-duration-seconds'],
    defaults: {
      pullMs: flags['image-pull-time'],
      startMs: flags['container-start-time'],
      stopMs: flags['container-stop-time'],
    },
    statusWriters: flags['status-writers'],
    events: { perSecond: flags['event-qps'], burst: flags['event-burst'] },
  };
}

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, logger, metrics, scope } = host;
  const connection = readConnection(flags.kubeconfig);
  const certificates = await certificatesByAddress(flags['tls-cert-file'], flags['tls-private-key-file']);
  const [first] = certificates.values();
  if (first === undefined) throw new Error('No certificate of --tls-cert-file names an address');
  const clientCa = await readFile(flags['client-ca-file'], 'utf8');
  const transport = undiciTransport({ ...connection, faults: host.faults, userAgent: 'kubelet' });
  scope.onClose(() => transport.close());
  const config = configOf(flags);
  const nodes = startHollowNodes(config, { ...host, transport, systemInfo: () => systemInfo('hollow://1') });
  const server = new KubeletServer({
    address: flags.address,
    port: flags.port,
    tls: { ...first, clientCa, sessionTimeout: sessionSeconds },
    certificates,
    servedAt: nodes.servedAt,
    access: new DelegatedAccess(new ApiClient(transport), clock, accessAges),
    health: nodes.health,
    metrics,
    clock,
    logger,
  });
  const count = flags['listen-on-node-addresses'] ? config.count : 0;
  await server.listen(Array.from({ length: count }, (_, index) => hollowAddress(config.network, index)));
  scope.onClose(() => server.close());
  await serveHealthz(flags, nodes.health, host);
  logger.info({ nodes: config.count, port: flags.port }, 'hollow nodes started');
}
