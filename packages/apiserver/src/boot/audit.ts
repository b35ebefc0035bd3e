import { fileWarnings } from '@wherry/client';
import { explained } from '@wherry/formats';
import { Auditor, type AuditSink } from '../audit/auditor.ts';
import { logLostEvents } from '../audit/lost-events.ts';
import { parseAuditPolicy } from '../audit/policy-file.ts';
import { truncateEvent } from '../audit/truncate.ts';
import type { ApiserverFlags } from './flags.ts';
import type { LoginHost } from './login-flags.ts';
import type { ApiserverPlatform } from './platform.ts';

/** The size that 0 stands for in lumberjack, the library that rotates upstream's log. */
const LOG_MEBIBYTES_DEFAULT = 100;

/** @returns undefined when auditing is off; as upstream, it needs both a policy and a backend */
export async function startAudit(
  flags: ApiserverFlags,
  host: LoginHost,
  platform: ApiserverPlatform,
): Promise<Auditor | undefined> {
  const { 'audit-policy-file': file, 'audit-log-path': path, 'audit-webhook-config-file': kubeconfig } = flags;
  const { clock, logger, metrics, scope } = host;
  if (file === undefined && kubeconfig) {
    logger.warn({}, 'without --audit-policy-file the audit webhook gets no events');
  }
  if (file === undefined && path) {
    logger.warn({}, 'No audit policy file provided, no events will be recorded for log backend');
  }
  if (file === undefined) {
    return undefined;
  }
  const warn = (problem: string): void =>
    fileWarnings(logger, file)(`Audit policy contains errors, falling back to lenient decoding: ${problem}`);
  const policy = await platform
    .readFile(file)
    .then((source) => parseAuditPolicy(source, warn))
    .catch(explained(`loading audit policy file: ${file}`));
  if (path === undefined && !kubeconfig) {
    return undefined;
  }
  const events = metrics.counter(
    'apiserver_audit_event_total',
    'Counter of audit events generated and sent to the audit backend.',
  );
  const errors = metrics.counter(
    'apiserver_audit_error_total',
    'Counter of audit events that failed to be audited properly. Plugin identifies the plugin affected by the error.',
    ['plugin'],
  );
  let lostEvents = 0;
  const log =
    path === undefined
      ? undefined
      : platform.openAuditLog({
          path,
          maxBytes: (flags['audit-log-maxsize'] || LOG_MEBIBYTES_DEFAULT) * 2 ** 20,
          maxBackups: flags['audit-log-maxbackup'],
          maxAgeDays: flags['audit-log-maxage'],
          clock,
          logger,
          onLost: () => {
            lostEvents++;
            errors.inc({ plugin: 'log' });
          },
        });
  scope.onClose(() => log?.close());
  const onLost = (count: number, plugin: string) => errors.inc({ plugin }, count);
  const webhook = kubeconfig
    ? (await platform.load.auditWebhook()).startAuditWebhook(kubeconfig, flags, host, onLost)
    : undefined;
  const eventBytesMax = flags['audit-log-truncate-enabled'] ? flags['audit-log-truncate-max-event-size'] : undefined;
  const writeToLog = (target: NonNullable<typeof log>, event: object): void => {
    const kept = truncateEvent(event, eventBytesMax);
    if (kept !== undefined) {
      target.write(kept);
      return;
    }
    errors.inc({ plugin: 'truncate' });
    logLostEvents(logger, 'truncate', 'event is too large even after truncating', [event]);
  };
  const sink: AuditSink = {
    write: (event) => {
      events.inc();
      const lostBefore = lostEvents;
      if (log !== undefined) {
        writeToLog(log, event);
      }
      const delivery = webhook?.write(event);
      const isRefused = lostEvents > lostBefore && flags['audit-log-mode'] === 'blocking-strict';
      return isRefused ? Promise.resolve(false) : delivery;
    },
  };
  return new Auditor(policy, sink, clock);
}
