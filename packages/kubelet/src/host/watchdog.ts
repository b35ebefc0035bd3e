// Answers the watchdog of a systemd unit with `WatchdogSec`. Upstream: pkg/kubelet/watchdog/watchdog_linux.go.
import { type Health, type Host, pause } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';

const TIMEOUT_MS_MIN = 1_000;
const RETRY_MS = 1_000;
/** Upstream's sync loop stands still while the runtime is unhealthy, and its check fails after this long. */
const UNHEALTHY_MS_MAX = 300_000;

/**
 * The time after which systemd kills a process that has not notified it.
 * @returns undefined if this process has no watchdog
 * @throws Error for a value that upstream's kubelet refuses
 */
export function watchdogTimeoutMs(
  { WATCHDOG_USEC: micros, WATCHDOG_PID: watched }: Readonly<Record<string, string | undefined>>,
  pid: number,
): number | undefined {
  const refusal = (reason: string): Error => new Error(`create health checker: configure watchdog${reason}`);
  if (!micros) {
    return undefined;
  }
  if (!/^\d+$/.test(micros) || Number(micros) === 0) {
    throw refusal(`: WATCHDOG_USEC must be a positive number, not ${JSON.stringify(micros)}`);
  }
  if (watched && !/^\d+$/.test(watched)) {
    throw refusal(`: WATCHDOG_PID must be a number, not ${JSON.stringify(watched)}`);
  }
  if (watched && Number(watched) !== pid) {
    return undefined;
  }
  const timeoutMs = Number(micros) / 1000;
  if (timeoutMs <= TIMEOUT_MS_MIN) {
    throw refusal(` timeout too small: ${formatDuration(timeoutMs)}`);
  }
  return timeoutMs;
}

export interface WatchdogOptions extends Pick<Host, 'clock' | 'logger'> {
  readonly timeoutMs: number;
  /** Undefined while the kubelet starts, which counts as healthy, since it may wait long for the API server. */
  health(): Health | undefined;
  notify(): Promise<void>;
}

/** Notifies systemd twice in each timeout, unless the kubelet has been unhealthy for five minutes. */
export async function keepNotifying(options: WatchdogOptions, signal: AbortSignal): Promise<void> {
  const { clock, logger, timeoutMs } = options;
  const intervalMs = timeoutMs / 2;
  logger.info({ interval: formatDuration(intervalMs) }, 'Starting systemd watchdog with interval');
  let healthyAtMs = clock.monotonicMs();
  let waitMs: number;
  do {
    waitMs = intervalMs;
    const checked = await options.health()?.answer('/livez', false);
    if (checked === undefined || checked.status === 200) {
      healthyAtMs = clock.monotonicMs();
    }
    if (clock.monotonicMs() - healthyAtMs > UNHEALTHY_MS_MAX) {
      const err = checked?.body.trim();
      logger.error({ err }, 'Do not notify watchdog this iteration as the kubelet is reportedly not healthy');
      continue;
    }
    try {
      await options.notify();
    } catch (error) {
      logger.error({ err: error }, 'Failed to notify watchdog');
      waitMs = Math.min(RETRY_MS, intervalMs);
    }
  } while (await pause(clock, waitMs, signal));
}
