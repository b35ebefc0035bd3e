import { readFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { createServer } from 'node:tls';
import { createLogger, createMetrics, Health, startOpsServer, systemClock, systemRandom } from '@wherry/daemon';
import { serveGrpc } from '../../../packages/store/src/etcd/server/grpc-server.ts';
import { replicaDefaults } from '../../../packages/store/src/replica/options.ts';
import { nodePlatform } from '../../../packages/store/src/server/node-platform.ts';
import { startStoreServer } from '../../../packages/store/src/server/store-server.ts';
import type { MemberPlace } from './members.ts';

/** Sampling interval of the event loop delay. */
const SAMPLE_MS = 1;

/**
 * A store member with an extra listener: gRPC over TLS without client certificates, which h2load cannot present. That
 * shortens the handshake and changes nothing per request.
 * Usage: node member.ts <folder with pki/> <its number> <places of all members as JSON>
 */
const [, , folder = '', number = '', placesText = ''] = process.argv;
const places: readonly MemberPlace[] = JSON.parse(placesText);
const place = places[Number(number)] as MemberPlace;
const read = (file: string) => readFileSync(`${folder}/pki/etcd/${file}`, 'utf8');
const ca = read('ca.crt');
const clientTls = { ca, cert: read('server.crt'), key: read('server.key') };
const url = (port: number) => `https://127.0.0.1:${port}`;
const logger = createLogger('store', 'info');
const metrics = createMetrics();
const health = new Health();
const platform = nodePlatform({
  clientTls,
  peerTls: { ca, cert: read('peer.crt'), key: read('peer.key') },
  peerCommonName: undefined,
  pid: process.pid,
  logger,
  onFatal: (error) => {
    throw error;
  },
});
const server = await startStoreServer(
  {
    name: place.name,
    dataDir: `${folder}/${place.name}`,
    initialCluster: places.map(({ name, peer }) => ({ name, peerUrl: url(peer) })),
    initialClusterToken: 'bench',
    listenClientUrls: [url(place.client)],
    advertiseClientUrls: [url(place.client)],
    listenPeerUrl: url(place.peer),
    advertisePeerUrls: [url(place.peer)],
    ...replicaDefaults,
  },
  { clock: systemClock, random: systemRandom, logger, metrics, health, platform },
);
createServer({ ...clientTls, ALPNProtocols: ['h2'], minVersion: 'TLSv1.3' }, (socket) => {
  socket.setNoDelay(true);
  serveGrpc(socket, server.grpc);
}).listen(place.open, '127.0.0.1');
const delay = monitorEventLoopDelay({ resolution: SAMPLE_MS });
await startOpsServer({
  host: '127.0.0.1',
  port: place.metrics,
  health,
  metrics,
  // Reports the event loop delay since the last request. Sampling starts with the first request, because it costs
  // wake-ups.
  extra: (_, response) => {
    response.end(String(delay.enable() ? 0 : Math.max(0, delay.percentile(99.9) / 1e6 - SAMPLE_MS)));
    delay.reset();
  },
});
