// Upstream: k8s.io/klog/v2/internal/buffer and serialize; etcd, client/pkg/logutil/zap.go.
import { printableJson } from './printable.ts';

/** A line of the JSON log. */
interface LogRecord {
  /** pino's: 20 is debug, 30 info, 40 a warning, 50 an error and 60 fatal. */
  readonly level: number;
  readonly time: string;
  readonly component: string;
  readonly msg: string;
  readonly [field: string]: unknown;
}

const klogLevels: Readonly<Record<number, string>> = { 40: 'W', 50: 'E', 60: 'F' };
const etcdLevels: Readonly<Record<number, string>> = { 20: 'debug', 40: 'warn', 50: 'error', 60: 'fatal' };
const headerFields = new Set(['level', 'time', 'monotonicUs', 'component', 'msg']);
/** Errors that mean a bug, which only their stack trace explains. */
const bugs: readonly unknown[] = ['TypeError', 'RangeError', 'ReferenceError'];

/**
 * A line of a daemon's JSON log as upstream's program would write it: the store's in etcd's form, any other in klog's.
 * The daemon's name is in the place of the source file. Any other line is returned as it is.
 * @param line without its line end
 */
export function textLine(line: string, pid: number): string {
  const record = parseRecord(line);
  if (record === undefined) {
    return line;
  }
  return record.component === 'store' ? etcdLine(record) : klogLine(record, pid);
}

function parseRecord(line: string): LogRecord | undefined {
  if (!/^\{"level":\d+,"time":"/.test(line)) {
    return undefined;
  }
  try {
    return JSON.parse(line);
  } catch (error) {
    // A full disk leaves parts of lines.
    if (error instanceof SyntaxError) {
      return undefined;
    }
    throw error;
  }
}

function klogLine(record: LogRecord, pid: number): string {
  const { time, component, msg } = record;
  const day = time.slice(5, 10).replace('-', '');
  const header = `${severityOf(record)}${day} ${time.slice(11, 23)}000 ${String(pid).padStart(7)} ${component}:0]`;
  const fields = Object.entries(fieldsOf(record, 'err')).map(([name, value]) => `${name}=${quoted(value)}`);
  return [header, quoted(msg ?? ''), ...fields].join(' ');
}

/** klog has no warning with an error, so what failed is logged with E. Only gRPC's library warns of its failures. */
function severityOf({ level, err, msg }: LogRecord): string {
  const severity = klogLevels[level] ?? 'I';
  return severity === 'W' && err !== undefined && !msg?.startsWith('grpc: ') ? 'E' : severity;
}

function etcdLine(record: LogRecord): string {
  const { level, time, component, msg } = record;
  const ts = time.replace('Z', '000Z');
  return quoted({ level: etcdLevels[level] ?? 'info', ts, caller: component, msg, ...fieldsOf(record, 'error') });
}

/** The error comes first, as its message alone. */
function fieldsOf({ err, ...record }: LogRecord, errorName: string): Record<string, unknown> {
  const fields = Object.fromEntries(Object.entries(record).filter(([name]) => !headerFields.has(name)));
  if (err === undefined || err === null) {
    return fields;
  }
  const { type, message = err, stack } = err as Readonly<Record<string, unknown>>;
  const trace = stack !== undefined && bugs.includes(type) ? { stacktrace: stack } : {};
  return { [errorName]: message, ...fields, ...trace };
}

function quoted(value: unknown): string {
  return printableJson(JSON.stringify(value));
}
