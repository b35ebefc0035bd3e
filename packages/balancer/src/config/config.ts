import type { FlagSpec, FlagValues } from '@wherry/daemon';
import { formatDuration, type HostPort, parseHostPort } from '@wherry/formats';
import type { Thresholds } from '../health/backend-health.ts';

export const BACKENDS_MAX = 64;
/** A daemon has 10 s to stop. The last second is for closing. */
const SHUTDOWN_GRACE_MS_MAX = 9_000;
/** With a shorter timeout, a healthy server on a busy machine would time out. */
const CHECK_TIMEOUT_MS_MIN = 20;
const CHECK_INTERVAL_MS_MIN = 10;

/**
 * The timeouts are those of the haproxy.cfg in kubernetes/kubeadm, docs/ha-considerations.md. The interval and the
 * thresholds are HAProxy's defaults for `inter`, `fall` and `rise`, which that file leaves unset.
 */
export const flags = {
  listen: { kind: 'list', help: 'HOST:PORT to accept clients on; may be repeated' },
  backend: { kind: 'list', help: `HOST:PORT of an API server; repeated for each, at most ${BACKENDS_MAX}` },
  kubeconfig: {
    kind: 'string',
    optional: true,
    help: 'while this cluster has a Service of type LoadBalancer with --health-check-tcp-port, use it in the place of --backend',
  },
  'backend-ca-file': {
    kind: 'string',
    optional: true,
    help: 'CA that signs the serving certificates of the backends',
  },
  'health-check-cert-file': {
    kind: 'string',
    optional: true,
    help: 'client certificate for the checks (PEM), for backends that refuse anonymous requests',
  },
  'health-check-key-file': { kind: 'string', optional: true, help: 'key of that certificate (PEM)' },
  'health-check-tcp-port': {
    kind: 'integer',
    default: 0,
    min: 0,
    max: 65_535,
    help: 'check backends by a TCP connection to this port instead of by HTTPS; 0 uses HTTPS',
  },
  'backend-server-name': {
    kind: 'string',
    optional: true,
    help: "name to verify in the backends' certificates; by default the host of --backend",
  },
  'health-check-path': { kind: 'string', default: '/readyz', help: 'path that returns 200 when a backend is ready' },
  'liveness-check-path': {
    kind: 'string',
    default: '/livez',
    help: 'path requested when the readiness check is slow, to distinguish an unready backend from a dead one',
  },
  'health-check-interval': {
    kind: 'duration',
    default: 2_000,
    help: 'interval between the checks of a ready backend; at most 250ms after a failed check',
  },
  'health-check-timeout': {
    kind: 'duration',
    default: 10_000,
    help: 'a check without a response within this time has failed',
  },
  'unhealthy-threshold': {
    kind: 'integer',
    default: 3,
    min: 1,
    max: 100,
    help: 'consecutive failed checks that change the state of a backend; a refused connection does so at once',
  },
  'healthy-threshold': {
    kind: 'integer',
    default: 2,
    min: 1,
    max: 100,
    help: 'consecutive successful checks that change the state of a backend',
  },
  'unready-fallback': {
    kind: 'boolean',
    default: true,
    help: 'when no backend is ready, use those that are alive instead of refusing clients',
  },
  'end-streams-when-down': {
    kind: 'boolean',
    default: true,
    help: 'end the connections to a backend that is declared down, which would hang if it is paused or unreachable',
  },
  'max-connections': {
    kind: 'integer',
    default: 10_000,
    min: 1,
    max: 1_000_000,
    help: 'maximum number of client connections',
  },
  'connect-timeout': {
    kind: 'duration',
    default: 5_000,
    help: 'timeout for connecting to a backend, if there is another to try',
  },
  'tcp-keepalive': { kind: 'duration', default: 30_000, help: 'idle time before the first TCP keepalive probe' },
  'shutdown-grace-period': {
    kind: 'duration',
    default: 3_000,
    help: `how long open connections may go on after a stop, at most ${formatDuration(SHUTDOWN_GRACE_MS_MAX)}`,
  },
  'healthz-bind-address': {
    kind: 'string',
    default: '127.0.0.1:10261',
    help: 'address of /healthz, /livez, /readyz and /metrics',
  },
} as const satisfies FlagSpec;

export interface CheckTimes {
  readonly intervalMs: number;
  readonly timeoutMs: number;
}

export interface Config {
  readonly listen: readonly HostPort[];
  readonly backends: readonly HostPort[];
  readonly health: HostPort;
  readonly check: CheckTimes;
  readonly thresholds: Thresholds;
  readonly graceMs: number;
}

/** @throws Error with one line for each invalid flag */
export function readConfig(values: FlagValues<typeof flags>): Config {
  const problems: string[] = [];
  const address = (flag: string, text: string, portMin: number): HostPort => {
    const found = parseHostPort(text, portMin);
    if (found === undefined) {
      problems.push(`--${flag} is "${text}", must be HOST:PORT`);
    }
    return found ?? { host: text, port: 0, text };
  };
  const addresses = (flag: 'listen' | 'backend', portMin: number): HostPort[] => {
    const found = values[flag].map((text) => address(flag, text, portMin));
    const texts = found.map(({ text }) => text);
    for (const text of new Set(texts.filter((text, index) => texts.indexOf(text) !== index))) {
      if (!text.endsWith(':0')) {
        problems.push(`--${flag} ${text} is given twice`);
      }
    }
    return found;
  };
  const config: Config = {
    listen: addresses('listen', 0),
    backends: addresses('backend', 1),
    health: address('healthz-bind-address', values['healthz-bind-address'], 0),
    check: { intervalMs: values['health-check-interval'], timeoutMs: values['health-check-timeout'] },
    thresholds: { unhealthy: values['unhealthy-threshold'], healthy: values['healthy-threshold'] },
    graceMs: values['shutdown-grace-period'],
  };
  problems.push(...problemsOf(config, values));
  if (problems.length > 0) {
    throw new Error(problems.join('\n'));
  }
  return config;
}

function problemsOf(config: Config, values: FlagValues<typeof flags>): string[] {
  const problems: string[] = [];
  if (config.listen.length === 0) {
    problems.push('--listen is empty, must name an address');
  }
  if (config.backends.length === 0) {
    problems.push('--backend is empty, must name an address');
  }
  if ((values['health-check-cert-file'] === undefined) !== (values['health-check-key-file'] === undefined)) {
    problems.push('--health-check-cert-file and --health-check-key-file must be given together');
  }
  if (values['backend-ca-file'] === undefined && values['health-check-tcp-port'] === 0) {
    problems.push('--backend-ca-file is required without --health-check-tcp-port');
  }
  if (values.kubeconfig !== undefined && values['health-check-tcp-port'] === 0) {
    problems.push('--kubeconfig needs --health-check-tcp-port');
  }
  if (config.backends.length > BACKENDS_MAX) {
    problems.push(`--backend is given ${config.backends.length} times, at most ${BACKENDS_MAX} are served`);
  }
  for (const { text } of config.backends) {
    if (config.listen.some((own) => own.text === text)) {
      problems.push(`--backend ${text} is this balancer itself`);
    }
  }
  const durations: readonly [string, number, number, number][] = [
    ['health-check-interval', config.check.intervalMs, CHECK_INTERVAL_MS_MIN, 3_600_000],
    ['health-check-timeout', config.check.timeoutMs, CHECK_TIMEOUT_MS_MIN, 3_600_000],
    ['connect-timeout', values['connect-timeout'], 1, 3_600_000],
    ['tcp-keepalive', values['tcp-keepalive'], 1_000, 32_767_000],
    ['shutdown-grace-period', config.graceMs, 0, SHUTDOWN_GRACE_MS_MAX],
  ];
  for (const [flag, ms, minMs, maxMs] of durations) {
    if (ms >= minMs && ms <= maxMs) {
      continue;
    }
    problems.push(
      `--${flag} is ${formatDuration(ms)}, must be from ${formatDuration(minMs)} to ${formatDuration(maxMs)}`,
    );
  }
  for (const flag of ['health-check-path', 'liveness-check-path'] as const) {
    if (!/^\/[!-~]*$/.test(values[flag])) {
      problems.push(`--${flag} is "${values[flag]}", must be a path`);
    }
  }
  return problems;
}
