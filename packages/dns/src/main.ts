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
