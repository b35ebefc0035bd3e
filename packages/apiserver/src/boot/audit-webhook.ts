// Loaded only with --audit-webhook-config-file.

import type { AuditSink } from '../audit/auditor.ts';
import { AuditWebhook } from '../login/audit-webhook.ts';
import { Endpoint } from '../webhook-client/endpoint.ts';
import type { ApiserverFlags } from './flags.ts';
import type { LoginHost } from './login-flags.ts';

/** @throws Error for an invalid flag or kubeconfig */
export function startAuditWebhook(
  kubeconfig: string,
  flags: ApiserverFlags,
  host: LoginHost,
  onLost: (count: number, plugin: string) => void,
): AuditSink {
  const { clock, logger, scope } = host;
  const rate = flags['audit-webhook-batch-throttle-qps'];
  const throttle = { perSecond: Number(rate), burst: flags['audit-webhook-batch-throttle-burst'] };
  if (flags['audit-webhook-batch-throttle-enable'] && !(throttle.perSecond > 0)) {
    throw new Error(`invalid audit batch webhook throttle QPS ${rate}, must be a positive number`);
  }
  const truncate = {
    eventBytesMax: flags['audit-webhook-truncate-max-event-size'],
    batchBytesMax: flags['audit-webhook-truncate-max-batch-size'],
  };
  const webhook = new AuditWebhook({
    endpoint: Endpoint.ofKubeconfig(kubeconfig, host, '--audit-webhook-config-file'),
    mode: flags['audit-webhook-mode'],
    bufferEventsMax: flags['audit-webhook-batch-buffer-size'],
    batchEventsMax: flags['audit-webhook-batch-max-size'],
    waitMsMax: flags['audit-webhook-batch-max-wait'],
    throttle: flags['audit-webhook-batch-throttle-enable'] ? throttle : undefined,
    truncate: flags['audit-webhook-truncate-enabled'] ? truncate : undefined,
    backoffMs: flags['audit-webhook-initial-backoff'],
    clock,
    logger,
    onLost,
  });
  scope.onClose(() => webhook.close());
  return webhook;
}
