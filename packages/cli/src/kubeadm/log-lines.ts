// The programs that kubeadm starts log klog's text by default. The lab reads JSON, so this is the way back.
// Upstream: k8s.io/klog/v2/internal/buffer and serialize.
import { isObject } from '@wherry/formats';

const klogLine = /^([IWEF])\d{4} [\d:.]{15} +\d+ ([^\s\]]+)\] (.*)$/s;
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`;
const message = new RegExp(`^(${QUOTED})(?= |$)`);
const fieldName = /^ ([^\s="]+)=/;
const token = new RegExp(String.raw`${QUOTED}|[[\]{} ]`, 'g');

/** Maps the severities of other log formats to pino's levels. */
const levels: Readonly<Record<string, number>> = {
  I: 30,
  W: 40,
  E: 50,
  F: 60,
  debug: 20,
  info: 30,
  warn: 40,
  error: 50,
  fatal: 60,
};

/**
 * A line as the program would have logged it with `--logging-format=json`. Any line of another form stays as it is.
 * @param atMs when the runtime or the journal got it, since klog's header has neither a year nor a time zone
 */
export function asJsonLine(line: string, atMs: number): string {
  if (line.startsWith('{')) {
    return line.includes('"caller":"store"') ? storeLine(line) : line;
  }
  const [, severity = '', caller = '', text = ''] = klogLine.exec(line) ?? [];
  if (severity === '') {
    return line;
  }
  const [, said] = message.exec(text) ?? [];
  const msg = said === undefined ? text : parseValue(said);
  const { err, ...fields } = said === undefined ? {} : parseFields(text.slice(said.length));
  // Wherry's daemons have their name in the place of the source file.
  const [, component] = /^([a-z-]+):0$/.exec(caller) ?? [];
  if (component === undefined) {
    return JSON.stringify({ ...fields, err, ts: atMs, caller, msg, ...('IW'.includes(severity) && { v: 0 }) });
  }
  const time = new Date(atMs).toISOString();
  const error = err === undefined ? {} : { err: { message: err } };
  return JSON.stringify({ level: levels[severity], time, component, ...fields, ...error, msg });
}

/** When Wherry's store runs in place of etcd, it logs its own messages in etcd's format. */
function storeLine(line: string): string {
  const record = parseValue(line);
  if (!isObject(record)) {
    return line;
  }
  const { level, ts, caller, error, ...fields } = record;
  const time = String(ts).replace(/(?<=\.\d{3})\d+/, '');
  const err = error === undefined ? {} : { err: { message: error } };
  return JSON.stringify({ level: levels[String(level)], time, component: caller, ...fields, ...err });
}

/** @param text such as ` pod="default/web" tries=3` */
function parseFields(text: string): Record<string, unknown> {
  const fields = new Map<string, unknown>();
  let rest = text;
  for (let found = fieldName.exec(rest); found !== null; found = fieldName.exec(rest)) {
    rest = rest.slice(found[0].length);
    const length = valueLength(rest);
    fields.set(found[1] ?? '', parseValue(rest.slice(0, length)));
    rest = rest.slice(length);
  }
  return Object.fromEntries(fields);
}

/** A value ends at the first space outside of quotation marks and brackets. */
function valueLength(text: string): number {
  let depth = 0;
  for (const { 0: found, index } of text.matchAll(token)) {
    if (found === ' ' && depth <= 0) {
      return index;
    }
    depth += Number(found === '[' || found === '{') - Number(found === ']' || found === '}');
  }
  return text.length;
}

function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Go has escapes and forms of values that JSON lacks.
    return text.replace(/^"(.*)"$/s, '$1');
  }
}
