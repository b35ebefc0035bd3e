// The waits that no daemon can log, and that the lab has seen from outside.
import { WRITE_HUNG } from '../facts/names.ts';
import { HANG_MS } from '../facts/observed-transport.ts';
import { type DaemonChange, isOfUser, type TimelineEvent } from '../record/event.ts';
import type { RecordedName, RecordedWait } from '../record/waits.ts';
import type { PlayedRun, PlayedStep } from '../run/played-run.ts';
import { AT_ONCE_MS, SLACK_MS } from './chain.ts';

const STARTED = { kind: 'retry', awaits: 'store', reason: 'the daemon started' } as const;
const SHUT_DOWN = { kind: 'timeout', reason: 'the daemon shut down' } as const;

/** Each row names the wait between one change of a daemon and the next. */
const transitions: readonly (readonly [from: DaemonChange, to: DaemonChange, RecordedName])[] = [
  ['restarting', 'serving', STARTED],
  ['stopping', 'serving', { kind: 'timeout', reason: 'the daemon shut down and started again' }],
  ['serving', 'ready', { kind: 'retry', awaits: 'store', reason: 'the API server started until it was ready' }],
  ...(['restarting', 'serving', 'ready'] as const).map(
    (from) =>
      [
        from,
        'out-of-memory',
        { kind: 'delay', reason: 'the daemon ran until it was out of memory', setting: 'memory' },
      ] as const,
  ),
];

/** @param logged the waits that daemons have logged */
export function observedWaits(run: PlayedRun, logged: readonly RecordedWait[]): readonly RecordedWait[] {
  const { events } = run.result;
  return [
    ...restartWaits(events, logged),
    ...run.steps.flatMap((played) => [...repeatedRequests(played, events), ...hungWrite(played)]),
    ...failedWrites(run, logged),
    ...run.clientWaits,
  ];
}

function restartWaits(events: readonly TimelineEvent[], logged: readonly RecordedWait[]): readonly RecordedWait[] {
  const changes = events.filter(({ becomes }) => becomes !== undefined && becomes !== 'leader');
  return [...Map.groupBy(changes, ({ lane }) => lane)].flatMap(([lane, own]) =>
    own.flatMap((event, index) => {
      const before = own[index - 1];
      const name = transitions.find(([from, to]) => from === before?.becomes && to === event.becomes)?.[2];
      if (name === undefined || before === undefined) {
        return [];
      }
      const whole: RecordedWait = { ...name, lane, fromMs: before.atMs, toMs: event.atMs };
      return before.becomes === 'stopping' ? dividedAtStart(whole, logged) : whole;
    }),
  );
}

/** A new process may log a wait that holds up all its work. The old one had ended by then. */
function dividedAtStart(restart: RecordedWait, logged: readonly RecordedWait[]): readonly RecordedWait[] {
  const { lane, fromMs, toMs } = restart;
  const start = logged.find(
    (wait) => wait.lane === lane && wait.kind === 'queue' && wait.fromMs > fromMs && wait.toMs <= toMs + SLACK_MS,
  );
  if (start === undefined) {
    return [restart];
  }
  return [
    { ...SHUT_DOWN, lane, fromMs, toMs: start.fromMs },
    { ...STARTED, lane, fromMs: start.toMs, toMs },
  ];
}

/** A command such as `drain` repeats a request that was refused. */
function repeatedRequests({ step, result }: PlayedStep, events: readonly TimelineEvent[]): readonly RecordedWait[] {
  if (step.kind !== 'run' || result.endedMs - result.startedMs <= AT_ONCE_MS) {
    return [];
  }
  const own = events.filter(
    (event) => event.atMs >= result.startedMs && event.atMs <= result.endedMs && isOfUser(event),
  );
  return [...Map.groupBy(own, ({ request }) => request?.path)].flatMap(([key, requests]) =>
    requests.flatMap(({ request, atMs }, index) => {
      const name = request?.budget === undefined ? REPEATED : heldBy(request.budget);
      const toMs = requests[index + 1]?.request?.receivedMs ?? result.endedMs;
      return request?.isRefused ? { ...name, lane: 'lab', key, fromMs: atMs, toMs } : [];
    }),
  );
}

const REPEATED = { kind: 'retry', reason: 'the command waited to repeat a request that was refused' } as const;

const heldBy = (budget: string): RecordedName => ({
  id: 'drain-retry',
  kind: 'retry',
  awaits: [budget],
  reason: 'the drain waited to repeat an eviction that a budget had refused',
  setting: 'minAvailable or maxUnavailable',
  object: budget,
});

/** The lab calls a write hung after a time of its own. */
function hungWrite({ step, result }: PlayedStep): readonly RecordedWait[] {
  if (step.kind !== 'until' || step.condition.kind !== 'fact' || step.condition.fact !== WRITE_HUNG) {
    return [];
  }
  const toMs = result.momentMs ?? result.endedMs;
  return [
    { kind: 'delay', reason: 'a write had no answer', lane: 'writes', key: WRITE_HUNG, fromMs: toMs - HANG_MS, toMs },
  ];
}

/** The background writes that failed late, unless a daemon has logged its own timeout for them. */
function failedWrites({ result: { writes } }: PlayedRun, logged: readonly RecordedWait[]): readonly RecordedWait[] {
  const timeouts = logged.filter(
    ({ lane, kind }) => /^(store|apiserver|balancer)/.test(lane) && (kind === 'timeout' || kind === 'silence'),
  );
  return writes.failedMs.flatMap((toMs, index) => {
    const ms = writes.failedAfterMs[index] ?? 0;
    if (ms <= AT_ONCE_MS || timeouts.some((wait) => Math.abs(wait.toMs - toMs) <= AT_ONCE_MS)) {
      return [];
    }
    return {
      kind: 'timeout',
      reason: 'a write had no answer until it failed',
      lane: 'writes',
      fromMs: toMs - ms,
      toMs,
    };
  });
}
