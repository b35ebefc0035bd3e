import { readFile } from 'node:fs/promises';
import type { Host } from '@wherry/daemon';
import { AuditLog } from '../audit/audit-log.ts';
import { Auditor, type AuditSink } from '../audit/auditor.ts';
import { parseAuditPolicy } from '../audit/policy.ts';
import type { ApiserverFlags } from './flags.ts';

/** @returns undefined when auditing is off; as upstream, it needs both a policy and a log path */
export async function startAudit(
  flags: ApiserverFlags,
  { clock, logger, metrics, scope }: Host,
): Promise<Auditor | undefined> {
  const { 'audit-policy-file': file, 'audit-log-path': path } = flags;
  if (file === undefined || path === undefined) return undefined;
  const policy = parseAuditPolicy(await readFile(file));
  const events = metrics.counter(
    'apiserver_audit_event_total',
    'Counter of audit events generated and sent to the audit backend.',
  );
  const errors = metrics.counter(
    'apiserver_audit_error_total',
    'Counter of audit events that failed to be audited properly. Plugin identifies the plugin affected by the error.',
    ['plugin'],
  );
  const log = new AuditLog({
    path,
    maxBytes: flags['audit-log-maxsize'] * 2 ** 20,
    maxBackups: flags['audit-log-maxbackup'],
    maxAgeDays: flags['audit-log-maxage'],
    clock,
    logger,
    onLost: () => errors.inc({ plugin: 'log' }),
  });
  scope.onClose(() => log.close());
  const sink: AuditSink = {
    write: (event) => {
      events.inc();
      log.write(event);
    },
  };
  return new Auditor(policy, sink, clock);
}
