import type { PlanRecord } from '@wherry/client';
import { declareWait, WAIT_MESSAGE, type Wait } from '@wherry/daemon';
import { ownValue } from '@wherry/formats';
import { type AuditEvent, parseAuditEvent } from './audit-event.ts';
import type { DaemonChange, EventKind, TimelineEvent } from './event.ts';
import { parseOfficialEvent } from './official-log.ts';
import { withoutOwnRequests } from './own-requests.ts';
import { recordedFields } from './recorded-fields.ts';

/** The fields of a daemon's log line that the timeline uses. */
interface LogLine {
  readonly time?: string;
  readonly monotonicUs?: number;
  readonly level?: number;
  readonly msg?: string;
  readonly plan?: PlanRecord;
  readonly wait?: Wait;
  readonly [field: string]: unknown;
}

/** Logged for a daemon that will be restarted after a back-off, whether it has crashed or has stopped in order. */
export const EXITED = 'exited by itself';
export const RESTARTING = 'restarting after a back-off';

const WARNING = 40;
const ERROR = 50;
const standardFields = new Set(['time', 'monotonicUs', 'level', 'msg', 'component', 'plan', 'err']);
const kinds: Readonly<Record<string, EventKind>> = {
  'leader changed': 'leader',
  'became leader': 'leader',
  'starting anew': 'leader',
  'leaderelection lost': 'leader',
  listening: 'life',
  serving: 'life',
  ready: 'life',
  stopping: 'life',
  stopped: 'life',
  'kubelet started': 'life',
  'listed, watching': 'watch',
  'watch lost': 'watch',
  'watch resumed': 'watch',
  'watch expired, listing again': 'watch',
  'fault begins': 'fault',
  'fault hits a client': 'fault',
};
const changes: Readonly<Record<string, DaemonChange>> = {
  listening: 'serving',
  serving: 'serving',
  'kubelet started': 'serving',
  ready: 'ready',
  'became leader': 'leader',
  [RESTARTING]: 'restarting',
};
const TEXT_MAX = 300;

/** The lines of one log. */
export interface LogText {
  readonly member: string;
  readonly lines: readonly string[];
  /** Older lines are gone. */
  readonly isCut?: boolean;
  /** Why the log cannot be read. */
  readonly problem?: string;
}

/** The events in the lines of all daemons' logs. */
export function eventsOfLogs(logs: readonly LogText[]): readonly TimelineEvent[] {
  const events = logs.flatMap(({ member, lines }) => lines.flatMap((line) => parseLogEvent(member, line) ?? []));
  return withoutOwnRequests(events);
}

/** @returns undefined for a line that is not a log record, such as a stack trace */
export function parseLogEvent(lane: string, line: string): TimelineEvent | undefined {
  const entry = parseLine(line);
  return entry && eventOf(lane, entry);
}

/** Parses a line for a record that is saved, so the event lacks the texts that could quote a Secret. */
export function parseRecordedEvent(lane: string, line: string): TimelineEvent | undefined {
  const entry = parseLine(line);
  const isAudit = entry?.['apiVersion'] !== undefined && entry.time === undefined && !('ts' in entry);
  const recorded = entry === undefined || isAudit ? entry : recordedFields(lane, entry);
  return recorded && eventOf(lane, recorded);
}

function eventOf(lane: string, entry: LogLine): TimelineEvent | undefined {
  if ('ts' in entry) {
    return parseOfficialEvent(lane, entry);
  }
  if (entry.time === undefined) {
    return parseAuditEvent(lane, entry as AuditEvent);
  }
  const atMs = Date.parse(entry.time);
  if (Number.isNaN(atMs)) {
    return undefined;
  }
  const when = { atMs, ...(entry.monotonicUs === undefined ? {} : { monotonicUs: entry.monotonicUs }) };
  if (entry.plan !== undefined) {
    return { ...when, lane, ...planEvent(entry.plan) };
  }
  if (entry.wait !== undefined) {
    return { ...when, lane, ...waitEvent(entry.wait) };
  }
  const { msg = '', level = 0 } = entry;
  const details = extraFields(entry);
  const kind = kinds[msg] ?? (level >= WARNING ? 'problem' : 'other');
  const text = kind === 'leader' && entry['role'] !== undefined ? `${entry['role']} in term ${entry['term']}` : msg;
  const becomes = changeOf(entry);
  return {
    ...when,
    lane,
    kind,
    text,
    ...(becomes !== undefined && { becomes }),
    ...(details.length > 0 && { details }),
    ...(level >= ERROR && { isError: true }),
    ...restartWait(entry),
  };
}

function changeOf({ msg = '', role, reason }: LogLine): DaemonChange | undefined {
  if (msg === 'leader changed' && role === 'leader') {
    return 'leader';
  }
  if (msg === 'stopping' && reason === 'SIGTERM') {
    return 'stopping';
  }
  if (msg === EXITED && reason === 'OOMKilled') {
    return 'out-of-memory';
  }
  return msg.startsWith('Serving securely') ? 'serving' : ownValue(changes, msg);
}

function parseLine(line: string): LogLine | undefined {
  if (!line.startsWith('{')) {
    return undefined;
  }
  try {
    return JSON.parse(line);
  } catch {
    // A partial line, from a process that was killed while writing it.
    return undefined;
  }
}

function waitEvent(wait: Wait): Pick<TimelineEvent, 'kind' | 'text' | 'details' | 'wait'> {
  return { kind: 'other', text: WAIT_MESSAGE, details: [`${wait.reason}: ${wait.ms} ms`], wait };
}

const RESTART_BACKOFF = declareWait({
  id: 'daemon-restart-back-off',
  kind: 'delay',
  reason: 'the daemon was restarted after a back-off',
  upstream: { source: 'pkg/kubelet/kubelet.go, initialCrashLoopBackOff', length: '10 s, doubling up to 5 min' },
  standing: {
    kind: 'differs',
    why: "A kubelet restarts a static pod at once the first time, and backs off from the second. Outside of kubeadm's machines the lab waits 10 s the first time too, also for the official programs.",
  },
});

/** The line that a daemon's restarter adds to its log has the back-off. */
function restartWait({ msg, delayMs: ms }: LogLine): Pick<TimelineEvent, 'wait'> {
  if (msg !== EXITED || typeof ms !== 'number') {
    return {};
  }
  const { id, kind, reason } = RESTART_BACKOFF;
  const countdown = { beside: 'daemon', outcome: 'restarts' } as const;
  return { wait: { id, kind, reason, ms, leftMs: ms, countdown } };
}

function planEvent({ controller, key, inputs, wokenBy, why, actions }: PlanRecord) {
  const done = actions.map(({ verb, key: objectKey, resourceVersion }) =>
    resourceVersion === undefined ? `${verb} ${objectKey}` : `${verb} ${objectKey} → ${resourceVersion}`,
  );
  const seen = inputs.map(
    ({ key: objectKey, resourceVersion }) => `saw ${objectKey} at ${resourceVersion ?? 'no version'}`,
  );
  const known = (version: string | undefined): version is string => version !== undefined;
  // Verbs may have a suffix, as in `delete-background`.
  const acts = actions.flatMap(({ verb, key: objectKey, resourceVersion }) =>
    known(resourceVersion) ? [] : [`${verb.split('-')[0]} ${objectKey}`],
  );
  return {
    kind: 'plan',
    controller,
    key,
    ...(wokenBy === undefined ? {} : { wokenBy }),
    ...(acts.length === 0 ? {} : { acts }),
    text: `${controller} ${key}: ${why}`.slice(0, TEXT_MAX),
    details: [...done, ...seen],
    read: inputs.map(({ resourceVersion }) => resourceVersion).filter(known),
    wrote: actions.map(({ resourceVersion }) => resourceVersion).filter(known),
    objects: actions.map(({ key: objectKey }) => objectKey),
  } as const;
}

function extraFields(entry: LogLine): readonly string[] {
  const { err } = entry as { readonly err?: { readonly message?: string } };
  const fields = Object.entries(entry)
    .filter(([name]) => !standardFields.has(name))
    .map(([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`.slice(0, TEXT_MAX));
  return err?.message === undefined ? fields : [err.message, ...fields];
}
