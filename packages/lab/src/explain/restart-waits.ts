import type { TimelineEvent } from '../record/event.ts';
import { EXITED, RESTARTING } from '../record/log-event.ts';
import type { RecordedWait } from '../record/waits.ts';

/** A daemon's first line after its start that tells of its work. */
export const SERVES = /^(listening|serving|Serving securely|kubelet started)/;

/**
 * A process cannot log how long its own end and its successor's start take, but the lines of the two show it.
 * @param events in the order of time
 */
export function restartWaits(events: readonly TimelineEvent[]): readonly RecordedWait[] {
  const waits: RecordedWait[] = [];
  const stoppingMs = new Map<string, number>();
  const servingMs = new Map<string, number>();
  const startingMs = new Map<string, number>();
  const runningMs = new Map<string, number>();
  const end = (
    begun: Map<string, number>,
    event: TimelineEvent,
    name: Pick<RecordedWait, 'kind' | 'reason' | 'setting'>,
  ) => {
    const fromMs = begun.get(event.lane);
    begun.delete(event.lane);
    if (fromMs !== undefined) {
      waits.push({ ...name, lane: event.lane, fromMs, toMs: event.atMs });
    }
  };
  for (const event of events) {
    const { lane, atMs, text, details } = event;
    if (text === 'stopping' && details?.includes('reason: SIGTERM')) {
      stoppingMs.set(lane, atMs);
    } else if (text === RESTARTING) {
      startingMs.set(lane, atMs);
      runningMs.set(lane, atMs);
    } else if (SERVES.test(text)) {
      end(startingMs, event, { kind: 'retry', reason: 'the daemon started' });
      end(stoppingMs, event, { kind: 'timeout', reason: 'the daemon shut down and started again' });
      servingMs.set(lane, atMs);
      runningMs.set(lane, atMs);
    } else if (text === EXITED && details?.includes('reason: OOMKilled')) {
      end(runningMs, event, { kind: 'delay', reason: 'the daemon ran until it was out of memory', setting: 'memory' });
    } else if (text === 'ready' && lane.startsWith('apiserver')) {
      end(servingMs, event, { kind: 'retry', reason: 'the API server started until it was ready' });
    }
  }
  return waits;
}
