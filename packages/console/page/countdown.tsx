import { usePage } from './api.ts';

export function timeText(seconds: number): string {
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/**
 * The timers that are about to change a daemon, a node or a pod, each with an arc that shrinks.
 * @param targets several share one line, which shows the timer that runs out first
 */
export function Countdowns({ targets }: { targets: readonly string[] }) {
  const { countdowns = [], past, nowMs } = usePage().view;
  const atMs = past?.atMs ?? nowMs;
  const own = countdowns.filter(({ target }) => targets.includes(target)).sort((a, b) => a.toMs - b.toMs);
  return [...Map.groupBy(own, ({ outcome }) => outcome).values()].map(([first, ...others]) => {
    if (first === undefined) {
      return null;
    }
    const { outcome, reason, setting, fromMs, toMs } = first;
    const leftMs = Math.max(0, toMs - atMs);
    return (
      <span key={outcome} class="countdown" title={setting === undefined ? reason : `${reason}: ${setting}`}>
        <i style={{ '--left': `${(100 * leftMs) / (toMs - fromMs)}%` }} />
        {targets.length > 1 && `${others.length + 1} of ${targets.length}: `}
        {outcome} in {timeText(Math.ceil(leftMs / 1000))}
      </span>
    );
  });
}
