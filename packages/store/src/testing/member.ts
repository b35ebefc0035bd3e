import { type Duplex, duplexPair } from 'node:stream';
import { createMetrics, Health, seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import type { Dialed } from '../client/connector.ts';
import { createEtcdApi } from '../etcd/server/etcd-api.ts';
import { serveGrpc } from '../etcd/server/grpc-server.ts';
import type { NodeId } from '../raft/types.ts';
import { replicaDefaults } from '../replica/options.ts';
import { noPeers } from '../replica/peers.ts';
import type { Replica } from '../replica/replica.ts';
import type { ClientSession } from '../server/client-gate.ts';
import { FramedSession } from '../server/framed-session.ts';
import { clientPages } from '../service/pages.ts';
import { Requests } from '../service/requests.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { testCluster } from './single-member-cluster.ts';
import { startReplica } from './start-replica.ts';

/** A single member that serves in-memory stream pairs instead of sockets. */
export class Member {
  readonly disk = new SimulatedDisk({ random: () => 0 });
  replica: Replica | undefined;
  readonly streams = new Set<Duplex>();
  readonly sessions: ClientSession[] = [];

  async start(): Promise<void> {
    const memberId = 1 as NodeId;
    const onFatal = (error: unknown) => {
      throw error;
    };
    const random = seededRandom(1);
    const parts = { disk: this.disk, peers: noPeers, clock: stallFreeClock, random, logger: silentLogger, onFatal };
    this.replica = await startReplica({ ...replicaDefaults, clusterId: 7, memberId, voters: [memberId] }, parts);
  }

  connect(protocol: Dialed['protocol'] = 'frames'): Duplex {
    const { replica } = this;
    if (replica === undefined) {
      throw new Error('connection refused');
    }
    const [here, there] = duplexPair();
    // Unlike a socket, a duplex pair does not propagate `destroy`.
    here.on('close', () => there.destroy());
    there.on('close', () => here.destroy());
    this.streams.add(here);
    const requests = new Requests(replica, seededRandom(2));
    const parts = { replica, requests, clock: stallFreeClock, logger: silentLogger, onRequest: () => undefined };
    if (protocol === 'frames') {
      this.sessions.push(new FramedSession(there, parts));
    } else {
      const pages = clientPages(replica, new Health(), createMetrics());
      this.sessions.push(serveGrpc(there, createEtcdApi({ ...parts, cluster: testCluster(requests), pages })));
    }
    return here;
  }

  async stop(): Promise<void> {
    const { replica } = this;
    this.replica = undefined;
    await replica?.close();
    this.breakConnections();
  }

  breakConnections(): void {
    for (const stream of this.streams) {
      stream.destroy();
    }
    this.streams.clear();
  }
}
