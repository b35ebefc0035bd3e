// The API server, which is the only client of the store.
//
// The problem. Many clients read and write the same objects, several servers may run side by side, and the store is too
// slow to answer every read.
//
// The idea. One watch of the store fills a cache of all objects, and reads and watches are served from there. A write
// passes authentication, authorization, admission and validation, and is then stored by compare-and-swap.
//
// The invariant. The server has no state that it cannot reload from the store. A cached object may be stale, but no
// write succeeds on a stale one.
//
// Read on in handler/handler.ts. Upstream: cmd/kube-apiserver.

import { checkHttp2Suites, checkRequestHeaderFlags } from '@wherry/client';
import { runDaemon, tlsPolicyOf } from '@wherry/daemon';
import { flags } from './boot/flags.ts';
import { nodePlatform } from './boot/node-platform.ts';
import { startApiserver } from './boot/start.ts';
import { readRuntimeConfig } from './resources/runtime-config.ts';
import { ensureCertificate, fixedFlags, standIn } from './stand-in.ts';
import { checkPublishedValues } from './upstream-refusals.ts';

runDaemon({
  name: 'kube-apiserver',
  standIn,
  flags,
  fixedFlags,
  faultKinds: ['cache', 'watch', 'field', 'client'],
  cachesPods: 'serving',
  notifiesSystemd: true,
  check(values) {
    if (values['etcd-servers'].length === 0) {
      throw new Error('--etcd-servers must be specified');
    }
    if (values['request-timeout'] <= 0) {
      throw new Error('--request-timeout must be longer than 0');
    }
    if (
      values['enable-priority-and-fairness'] &&
      values['max-requests-inflight'] + values['max-mutating-requests-inflight'] === 0
    ) {
      throw new Error(
        'invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0; they must add up to something positive',
      );
    }
    tlsPolicyOf(values);
    checkRequestHeaderFlags(values);
    checkPublishedValues(values);
    return readRuntimeConfig(values['runtime-config']).warnings;
  },
  start: async (values, host) => {
    checkHttp2Suites(values);
    await ensureCertificate(values, host);
    await startApiserver(values, host, nodePlatform(host));
  },
});
