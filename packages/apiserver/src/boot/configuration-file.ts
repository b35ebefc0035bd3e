// Upstream: the reloads in pkg/kubeapiserver/options/authentication.go and pkg/kubeapiserver/authorizer/reload.go, and
// k8s.io/apiserver/pkg/server/options/encryptionconfig/controller.
import type { Source } from '@wherry/client';
import { declareWait, keepReloading, readBytes } from '@wherry/daemon';
import { explaining } from '@wherry/formats';
import type { LoginHost } from './login-flags.ts';

const RELOAD_PERIOD = declareWait({
  id: 'configuration-reload',
  ms: 1_000,
  upstream: {
    source:
      'pkg/kubeapiserver/authorizer/config.go, reloadInterval; staging/src/k8s.io/apiserver/pkg/server/dynamiccertificates, FileRefreshDuration',
    length: 'when a file changes, and every minute',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry reads these files every second. Upstream is told of most changes at once, and finds the others within a minute.',
  },
});

interface Wording {
  /** The words that precede the file's path in the error of a failed start. */
  readonly failedStart: string;
  readonly unreadable: string;
  readonly invalid: string;
  /** Without a back-off, an unreadable file is reported each minute, and each invalid content once. */
  readonly hasBackoff?: true;
}

const wordings: Readonly<Record<'authentication' | 'authorization' | 'encryption', Wording>> = {
  authentication: {
    failedStart: 'failed to load authentication configuration from file',
    unreadable: 'failed to read authentication config file',
    invalid: 'failed to load authentication config',
  },
  authorization: {
    failedStart: 'failed to load AuthorizationConfiguration from file',
    unreadable: 'error reloading authorization config',
    invalid: 'error reloading authorization config',
  },
  encryption: {
    failedStart: 'error reading encryption provider configuration file',
    unreadable: 'error processing encryption config file',
    invalid: 'error processing encryption config file',
    hasBackoff: true,
  },
};

export interface ConfigurationFile<T> {
  readonly initial: T;
  /** Applies each change. If the file is invalid or `apply` throws, that is logged and counted, and tried again. */
  follow(apply: (next: T) => void): void;
}

/** @throws Error for a missing or invalid file */
export function openConfiguration<T>(
  what: keyof typeof wordings,
  path: string,
  read: (source: Source) => T,
  host: LoginHost,
): ConfigurationFile<T> {
  const { logger } = host;
  const { failedStart, unreadable, invalid, hasBackoff } = wordings[what];
  const parse = (bytes: Buffer): T => explaining(`Cannot use the ${what} configuration ${path}`, () => read(bytes));
  const failure = `${failedStart} "${path}"`;
  let applied = explaining(failure, () => readBytes(path));
  const record = reloadMetrics(what, host);
  const follow = (apply: (next: T) => void): void => {
    /** Undefined while the file cannot be read. */
    let latest: Buffer | undefined;
    let reported: Buffer | undefined;
    const reload = (): void => {
      latest = undefined;
      latest = readBytes(path);
      if (!latest.equals(applied)) {
        apply(parse(latest));
        applied = latest;
        record('success');
        logger.info({ path }, `reloaded the ${what} configuration`);
      }
      reported = undefined;
    };
    const report = (error: unknown): void => {
      if (!hasBackoff && latest !== undefined && reported?.equals(latest)) {
        return;
      }
      reported = latest;
      record('failure');
      logger.warn({ err: error }, `${latest === undefined ? unreadable : invalid}; the previous one stays in force`);
    };
    const backoff = hasBackoff ? {} : { firstBackoffMs: 60_000 };
    keepReloading({ name: `${what} configuration`, everyMs: RELOAD_PERIOD.ms, ...backoff, reload, report }, host);
  };
  return { initial: explaining(failure, () => parse(applied)), follow };
}

function reloadMetrics(what: string, { clock, metrics }: LoginHost): (status: 'success' | 'failure') => void {
  const name = `apiserver_${what}_config_controller_automatic_reload`;
  const reloads = metrics.counter(`${name}s_total`, `Reloads of the ${what} configuration, by result.`, ['status']);
  const help = `Time of the last reload of the ${what} configuration, by result.`;
  const last = metrics.gauge(`${name}_last_timestamp_seconds`, help, ['status']);
  return (status) => {
    reloads.inc({ status });
    last.set({ status }, clock.now() / 1000);
  };
}
