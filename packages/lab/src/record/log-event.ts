import type { PlanRecord } from '@wherry/client';
import { type AuditEvent, eventOfAudit } from './audit-event.ts';
import type { EventKind, TimelineEvent } from './event.ts';

/** A line of a daemon's log, as far as it matters here. */
interface LogLine {
  readonly time?: string;
  readonly monotonicUs?: number;
  readonly level?: number;
  readonly msg?: string;
  readonly plan?: PlanRecord;
  readonly [field: string]: unknown;
}

const WARNING = 40;
const plain = new Set(['time', 'monotonicUs', 'level', 'msg', 'component', 'plan', 'err']);
const kinds: Readonly<Record<string, EventKind>> = {
  'leader changed': 'leader',
  'became leader': 'leader',
  'starting anew': 'leader',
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
};
const TEXT_MAX = 300;

/** @returns undefined for what is no log line, such as the stack of a crash */
export function eventOfLog(lane: string, line: string): TimelineEvent | undefined {
  const entry = parsed(line);
  if (entry === undefined) return undefined;
  if (entry.time === undefined) return eventOfAudit(lane, entry as AuditEvent);
  const atMs = Date.parse(entry.time);
  if (Number.isNaN(atMs)) return undefined;
  const when = { atMs, ...(entry.monotonicUs === undefined ? {} : { monotonicUs: entry.monotonicUs }) };
  if (entry.plan !== undefined) return { ...when, lane, ...planEvent(entry.plan) };
  const { msg = '', level = 0 } = entry;
  const details = detailsOf(entry);
  const kind = kinds[msg] ?? (level >= WARNING ? 'problem' : 'other');
  const text = kind === 'leader' && entry['role'] !== undefined ? `${entry['role']} in term ${entry['term']}` : msg;
  return { ...when, lane, kind, text, ...(details.length === 0 ? {} : { details }) };
}

function parsed(line: string): LogLine | undefined {
  if (!line.startsWith('{')) return undefined;
  try {
    return JSON.parse(line);
  } catch {
    // Half a line, from a process that was killed while it wrote.
    return undefined;
  }
}

function planEvent({ controller, key, inputs, wokenBy, why, actions }: PlanRecord) {
  const done = actions.map(({ verb, key: of, resourceVersion }) =>
    resourceVersion === undefined ? `${verb} ${of}` : `${verb} ${of} → ${resourceVersion}`,
  );
  const seen = inputs.map(({ key: of, resourceVersion }) => `saw ${of} at ${resourceVersion ?? 'no version'}`);
  const known = (version: string | undefined): version is string => version !== undefined;
  // Verbs may say how: `delete-background`.
  const acts = actions.flatMap(({ verb, key: of, resourceVersion }) =>
    known(resourceVersion) ? [] : [`${verb.split('-')[0]} ${of}`],
  );
  return {
    kind: 'plan',
    ...(wokenBy === undefined ? {} : { wokenBy }),
    ...(acts.length === 0 ? {} : { acts }),
    text: `${controller} ${key}: ${why}`.slice(0, TEXT_MAX),
    details: [...done, ...seen],
    read: inputs.map(({ resourceVersion }) => resourceVersion).filter(known),
    wrote: actions.map(({ resourceVersion }) => resourceVersion).filter(known),
    objects: actions.map(({ key: of }) => of),
  } as const;
}

function detailsOf(entry: LogLine): readonly string[] {
  const { err } = entry as { readonly err?: { readonly message?: string } };
  const fields = Object.entries(entry)
    .filter(([name]) => !plain.has(name))
    .map(([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`.slice(0, TEXT_MAX));
  return err?.message === undefined ? fields : [err.message, ...fields];
}
