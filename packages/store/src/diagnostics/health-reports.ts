// Upstream: etcd, server/etcdserver/api/etcdhttp/health.go.
import type { DiagnosticsParts } from './warnings.ts';
import { limitedWarnings } from './warnings.ts';

/** Logs and counts the results of the health endpoints. */
export interface HealthReports {
  /** @param reason that of /health's answer; empty if the member is healthy */
  health(reason: string): void;
  check(type: string, name: string, hasPassed: boolean): void;
  probeFailed(path: string, reason: string): void;
}

export function healthReports(parts: DiagnosticsParts): HealthReports {
  const { metrics, logger } = parts;
  const warn = limitedWarnings(parts);
  const successes = metrics.counter('etcd_server_health_success', 'Requests for /health that passed.');
  const failures = metrics.counter('etcd_server_health_failures', 'Requests for /health that failed.');
  const last = metrics.gauge('etcd_server_healthcheck', 'Last result of each check.', ['name', 'type']);
  const all = metrics.counter('etcd_server_healthchecks_total', 'Results of each check.', ['name', 'status', 'type']);
  return {
    health(reason) {
      if (reason === '') {
        successes.inc();
        return;
      }
      failures.inc();
      warn({ reason }, causeOf(reason));
      warn({ output: JSON.stringify({ health: 'false', reason }), 'status-code': 503 }, '/health error');
    },
    check(type, name, hasPassed) {
      last.set({ name, type }, Number(hasPassed));
      all.inc({ name, status: hasPassed ? 'success' : 'error', type });
    },
    probeFailed: (path, reason) => logger.error({ path, reason, 'status-code': 503 }, 'Health check error'),
  };
}

function causeOf(reason: string): string {
  if (reason.startsWith('ALARM')) {
    return 'serving /health false due to an alarm';
  }
  return reason.startsWith('RANGE') ? 'serving /health false; Range fails' : 'serving /health false; no leader';
}
