import { appendFileSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** Set by the runner: the file from which it learns what the daemons of a suite's clusters logged. */
export const DAEMON_LOGS_FILE = 'WHERRY_TEST_DAEMON_LOGS';

const FAILED = 'FAILED';

/** pino's levels. */
const WARNING = 40;
const ERROR = 50;

/** A warning that one daemon repeats more often counts as endless. Outages in tests cause far fewer. */
const REPEATS_MAX = 1_000;

/** The records of one daemon that have the same level and message, about the same resource or node. */
interface LoggedMessage {
  readonly daemon: string;
  readonly level: number;
  readonly message: string;
  count: number;
  /** The first of them, as it stands in the log. */
  readonly example: string;
}

/**
 * Tells the runner of the warnings and errors in a cluster's folder of logs.
 * @param expected messages that the tests cause on purpose
 */
export function reportDaemonLogs(cluster: string, folder: string, expected: readonly string[] = []): void {
  const file = process.env[DAEMON_LOGS_FILE];
  if (file !== undefined) appendFileSync(file, daemonLogsReport(cluster, folder, expected));
}

/** A line for each message of each daemon. Errors and endless warnings are marked as failures. */
export function daemonLogsReport(cluster: string, folder: string, expected: readonly string[]): string {
  const lines = loggedMessages(folder).map(({ daemon, level, message, count, example }) => {
    const fails = (level >= ERROR || count > REPEATS_MAX) && !expected.includes(message);
    return `${fails ? FAILED : 'ok'} ${daemon} of cluster ${cluster} logged ${count} like ${example.slice(0, 1_000)}\n`;
  });
  return lines.join('');
}

export function daemonLogFailures(report: string): readonly string[] {
  return report.split('\n').flatMap((line) => (line.startsWith(FAILED) ? [line.slice(FAILED.length + 1)] : []));
}

function loggedMessages(folder: string): readonly LoggedMessage[] {
  const messages = new Map<string, LoggedMessage>();
  for (const file of existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.jsonl')) : []) {
    const daemon = basename(file, '.jsonl');
    for (const line of readFileSync(join(folder, file), 'utf8').split('\n')) {
      // Not parsed as JSON: a daemon that was killed may have left half a line.
      const level = Number(/^\{"level":(\d+)/.exec(line)?.[1] ?? 0);
      if (level < WARNING) continue;
      const message = /"msg":"((?:[^"\\]|\\.)*)"\}$/.exec(line)?.[1] ?? '';
      const subject = /"(?:resource|node)":"([^"]*)"/.exec(line)?.[1];
      const key = `${daemon} ${level} ${message} ${subject}`;
      const found = messages.get(key) ?? { daemon, level, message, count: 0, example: line };
      found.count++;
      messages.set(key, found);
    }
  }
  return [...messages.values()];
}
