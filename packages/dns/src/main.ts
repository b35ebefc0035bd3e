// The cluster's name server.
//
// The problem. Pods find each other by the names of Services, whose endpoints change all the time. Names must resolve
// while the API server is away.
//
// The idea. The server answers the cluster's names from its caches of Services and EndpointSlices, and forwards all
// other names.
//
// The invariant. Before those caches have synced, a name that is not in them gets SERVFAIL. It never gets a wrong
// NXDOMAIN, which clients would keep.
//
// Upstream: CoreDNS, with kubeadm's Corefile.

import { nodePlatform } from '@wherry/client';
import { runDaemon } from '@wherry/daemon';
import { flags } from './flags.ts';
import { socketExchanges } from './forward/exchange.ts';
import { runDns } from './run.ts';
import { startDnsServer } from './server/dns-server.ts';

runDaemon({
  name: 'dns',
  flags,
  start: (values, host) =>
    runDns(values, host, { ...nodePlatform(host), exchanges: socketExchanges, listen: startDnsServer }),
});
