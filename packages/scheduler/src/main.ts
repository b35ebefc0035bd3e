// The scheduler, which chooses a node for each pending pod.
//
// The problem. A pod must fit beside those that were placed just before it, although the API server has not confirmed
// their bindings yet.
//
// The idea. The scheduler takes one pod at a time, filters the nodes, and scores those that remain. It then assumes
// that the pod is on the best one, and binds it in the background.
//
// The invariant. An assumed pod counts on its node until the API server shows where it is. Losing the Lease ends the
// process, so no assumption outlives leadership.
//
// Read on in scheduling/scheduler.ts. Upstream: cmd/kube-scheduler.

import { checkSecurePortFlags, fixedLeaderFlags, nodePlatform } from '@wherry/client';
import { runDaemon } from '@wherry/daemon';
import { flags } from './flags.ts';
import { NAME, runScheduler } from './run.ts';
import { attemptsEndpoint } from './serving/attempts-endpoint.ts';

runDaemon({
  name: NAME,
  standIn: { program: 'kube-scheduler', defaults: () => ({ kubeconfig: '', profiling: true }) },
  fixedFlags: {
    ignored: fixedLeaderFlags.ignored,
    refused: { ...fixedLeaderFlags.refused, 'write-config-to': '' },
  },
  flags,
  check: checkSecurePortFlags,
  cachesPods: true,
  hasBuildInfo: true,
  start: (values, host) =>
    runScheduler(values, host, {
      ...nodePlatform(host, { master: values.master, environment: process.env }),
      attemptsEndpoint,
      loaded: (module) => module,
      async connectExtenders(configured) {
        if (configured.length === 0) {
          return [];
        }
        // Loaded only if needed, since it brings undici.
        const { connectExtender } = await import('./extenders/connect.ts');
        const connected = configured.map((each) => connectExtender(each, host));
        for (const { close } of connected) {
          host.scope.onClose(close);
        }
        return connected.map(({ extender }) => extender);
      },
    }),
});
