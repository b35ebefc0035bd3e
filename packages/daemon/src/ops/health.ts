// Upstream: staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go.
import { messageOf } from '@wherry/formats';
/** Returns the reason for being unhealthy, or undefined if healthy. */
export type HealthCheck = () => string | undefined | Promise<string | undefined>;

/** A check's success and error counts, and its last result. */
interface Results {
  success: number;
  error: number;
  isHealthy: boolean;
}

/** Named health checks. `livez` runs the liveness checks; `readyz` and the older `healthz` run the readiness checks too. */
export class Health {
  readonly #live = new Map<string, HealthCheck>([['ping', () => undefined]]);
  readonly #ready = new Map<string, HealthCheck>();
  readonly #readyzOnly = new Map<string, HealthCheck>();
  readonly #withholdsReasons: boolean;
  /** Keyed by the label set in `/metrics/slis`. */
  readonly #results = new Map<string, Results>();

  /** @param withholdsReasons as upstream, a reason is shown only at the path of its check, which needs authorization */
  constructor(withholdsReasons = false) {
    this.#withholdsReasons = withholdsReasons;
  }

  addLive(name: string, check: HealthCheck): void {
    this.#live.set(name, check);
  }

  addReady(name: string, check: HealthCheck): void {
    this.#ready.set(name, check);
  }

  /** A readiness check that `healthz` leaves out. */
  addReadyzOnly(name: string, check: HealthCheck): void {
    this.#readyzOnly.set(name, check);
  }

  #count(labels: string, isHealthy: boolean): void {
    const results = this.#results.get(labels) ?? { success: 0, error: 0, isHealthy };
    results[isHealthy ? 'success' : 'error']++;
    results.isHealthy = isHealthy;
    this.#results.set(labels, results);
  }

  /** `/metrics/slis` (KEP-3466): the results of the checks run so far, in the Prometheus text format. */
  slis(): string {
    const all = [...this.#results];
    const now = all.map(([labels, { isHealthy }]) => `kubernetes_healthcheck{${labels}} ${isHealthy ? 1 : 0}\n`);
    const totals = all.flatMap(([labels, results]) =>
      (['error', 'success'] as const)
        .filter((status) => results[status] > 0)
        .map((status) => `kubernetes_healthchecks_total{${labels},status="${status}"} ${results[status]}\n`),
    );
    return [
      '# HELP kubernetes_healthcheck [STABLE] This metric records the result of a single healthcheck.\n',
      '# TYPE kubernetes_healthcheck gauge\n',
      ...now,
      '# HELP kubernetes_healthchecks_total [STABLE] This metric records the results of all healthcheck.\n',
      '# TYPE kubernetes_healthchecks_total counter\n',
      ...totals,
    ].join('');
  }

  /**
   * Serves `/healthz`, `/livez` and `/readyz`, each also with `/<check>`. The body is `ok`, or one line per check if
   * verbose or failing.
   * @param excluded the values of `?exclude=`
   * @returns undefined for any other path
   */
  async answer(
    path: string,
    verbose: boolean,
    excluded: readonly string[] = [],
  ): Promise<{ readonly status: number; readonly body: string } | undefined> {
    const [, probe = '', ...rest] = path.split('/');
    if (!['healthz', 'livez', 'readyz'].includes(probe)) {
      return undefined;
    }
    const checks = this.#checksOf(probe);
    // The name of a check may have slashes.
    if (rest.length > 0) {
      return answerOne(checks.get(rest.join('/')));
    }
    const lines: string[] = [];
    let failed = false;
    for (const [name, check] of checks) {
      if (excluded.includes(name)) {
        lines.push(`[+]${name} excluded: ok`);
        continue;
      }
      const problem = await runCheck(check);
      this.#count(`name="${name}",type="${probe}"`, problem === undefined);
      failed ||= problem !== undefined;
      const reason = this.#withholdsReasons ? 'reason withheld' : problem;
      lines.push(problem === undefined ? `[+]${name} ok` : `[-]${name} failed: ${reason}`);
    }
    const unknown = [...new Set(excluded)].filter((name) => !checks.has(name)).map((name) => JSON.stringify(name));
    if (unknown.length > 0) {
      lines.push(`warn: some health checks cannot be excluded: no matches for ${unknown.sort().join()}`);
    }
    if (!failed && !verbose) {
      return { status: 200, body: 'ok' };
    }
    return {
      status: failed ? 500 : 200,
      body: `${lines.join('\n')}\n${probe} check ${failed ? 'failed' : 'passed'}\n`,
    };
  }

  #checksOf(probe: string): ReadonlyMap<string, HealthCheck> {
    if (probe === 'livez') {
      return this.#live;
    }
    return new Map([...this.#live, ...this.#ready, ...(probe === 'readyz' ? this.#readyzOnly : [])]);
  }
}

async function answerOne(check: HealthCheck | undefined): ReturnType<Health['answer']> {
  if (check === undefined) {
    return { status: 404, body: '404 page not found\n' };
  }
  const problem = await runCheck(check);
  return problem === undefined
    ? { status: 200, body: 'ok' }
    : { status: 500, body: `internal server error: ${problem}\n` };
}

async function runCheck(check: HealthCheck): Promise<string | undefined> {
  try {
    return await check();
  } catch (error) {
    return messageOf(error);
  }
}
