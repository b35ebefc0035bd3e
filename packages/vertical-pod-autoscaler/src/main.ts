// Upstream's recommender, updater and admission controller as one process.
//
// The problem. People guess the requests of their pods, and usage changes over time.
//
// The idea. The recommender keeps histograms of each container's usage. A webhook writes its recommendation into new
// pods, and the updater replaces or resizes those that are far from it.
//
// The invariant. No pod waits for the autoscaler. While this process is away, pods start with the requests that they
// have.
//
// Upstream: kubernetes/autoscaler, vertical-pod-autoscaler.

import { resources } from '@wherry/api';
import { connectDaemon, EventRecorder, InformerFactory } from '@wherry/client';
import { Health, type Host, openKeyPair, pause, readText, runDaemon, startOpsServer } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { autoscalers as autoscalerResource } from './api/types.ts';
import { type Flags, flags, parseSettings } from './flags.ts';
import { podCache } from './pods.ts';
import { RateLimiter } from './rate-limiter.ts';
import { Recommender } from './recommender.ts';
import { register, type WebhookEndpoint } from './registration.ts';
import { Updater } from './updater.ts';
import { webhookListener } from './webhook.ts';

runDaemon({ name: 'vertical-pod-autoscaler', flags, start });

const RETRY_MS = 1000;

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, logger, metrics, scope } = host;
  const settings = parseSettings(flags);
  const { client } = connectDaemon(flags.kubeconfig, { userAgent: 'vertical-pod-autoscaler' }, host);
  const pair = openKeyPair('serving-cert', flags['tls-cert-file'], flags['tls-private-key']);
  const factory = new InformerFactory({ ...host, client });
  const autoscalers = factory.informer(autoscalerResource);
  const pods = factory.informer(resources.pods, podCache);
  const ranges = factory.informer(resources.limitranges);
  const common = { client, autoscalers, pods, ranges, clock, logger };

  const health = new Health();
  health.addReady('informer-sync', () =>
    [autoscalers, pods, ranges].every(({ hasSynced }) => hasSynced) ? undefined : 'caches have not synced',
  );
  const server = await startOpsServer({
    host: flags['bind-address'],
    port: flags.port,
    tls: { ...pair.initial, follow: (useCertificate) => pair.follow(useCertificate, host) },
    health,
    metrics,
    extra: webhookListener({ ...common, signal: scope.signal }),
  });
  scope.onClose(() => server.close());

  const recommender = new Recommender({
    ...common,
    ...settings,
    name: flags['recommender-name'],
    intervalMs: flags['recommender-interval'],
    checkpointsGcIntervalMs: flags['checkpoints-gc-interval'],
  });
  scope.run('recommend', (signal) => recommender.run(signal));

  const updater = new Updater({
    ...common,
    events: new EventRecorder({ client, clock, logger, scope, component: 'vpa-updater' }),
    intervalMs: flags['updater-interval'],
    settings: settings.update,
    rateLimiter: new RateLimiter(settings.rate, clock),
  });
  const address = flags['webhook-address'] ?? flags['bind-address'];
  scope.run('update', async (signal) => {
    if (flags['register-webhook']) {
      await keepRegistering(host, signal, () =>
        register(
          client,
          {
            url: `https://${formatHostPort(address, server.address.port)}`,
            authority: readText(flags['client-ca-file']),
            timeoutSeconds: flags['webhook-timeout-seconds'],
          } satisfies WebhookEndpoint,
          signal,
        ),
      );
    }
    // Start only after the webhook is registered: an evicted pod's replacement would otherwise get the old requests.
    await updater.run(signal);
  });
  logger.info({ address, port: server.address.port }, 'serving autoscaling.k8s.io');
}

async function keepRegistering({ clock, logger }: Host, signal: AbortSignal, attempt: () => Promise<void>) {
  do {
    try {
      await attempt();
      return;
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      logger.warn({ err: error }, 'cannot register the webhook');
    }
  } while (await pause(clock, RETRY_MS, signal));
}
