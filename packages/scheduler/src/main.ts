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
