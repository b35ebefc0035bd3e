import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, parse } from 'node:path';

/** Set by the runner: the folder to which a suite copies its daemons' logs. It is kept if the suite fails. */
export const DAEMON_LOGS_FOLDER = 'WHERRY_TEST_DAEMON_LOGS';
/** In that folder: the warnings and errors of all logs. */
export const REPORT_FILE = 'warnings.txt';

/** Logged by a kubelet that starts before its engine, as after a reboot or a power cut. */
export const ENGINE_IS_DOWN = 'the Docker engine does not answer, trying again';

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
  /** The first record, verbatim. */
  readonly example: string;
}

/** The text of each daemon's log, by the daemon's name. */
export type DaemonLogs = Readonly<Record<string, string>>;

/** The logs in a folder, which has one file for each daemon. */
export function logsIn(folder: string): DaemonLogs {
  const files = existsSync(folder) ? readdirSync(folder).filter((name) => /\.(jsonl|log)$/.test(name)) : [];
  return Object.fromEntries(files.map((file) => [parse(file).name, readFileSync(join(folder, file), 'utf8')]));
}

/** The logs in a text whose lines start with the daemon's name, as from `compose logs` and `grep -H`. */
export function logsOfPrefixedLines(text: string): DaemonLogs {
  const logs: Record<string, string> = {};
  for (const [, daemon = '', line] of text.matchAll(/^([\w-]+)[^{\n]*(\{"level".*)$/gm)) {
    logs[daemon] = `${logs[daemon] ?? ''}${line}\n`;
  }
  return logs;
}

/**
 * Gives the runner a cluster's logs, and the warnings and errors in them.
 * @param expected messages that the tests cause on purpose
 */
export function reportDaemonLogs(cluster: string, logs: DaemonLogs, expected: readonly string[] = []): void {
  const folder = process.env[DAEMON_LOGS_FOLDER];
  if (folder === undefined) {
    return;
  }
  mkdirSync(join(folder, cluster), { recursive: true });
  for (const [daemon, text] of Object.entries(logs)) {
    appendFileSync(join(folder, cluster, `${daemon}.log`), text);
  }
  appendFileSync(join(folder, REPORT_FILE), daemonLogsReport(cluster, logs, expected));
}

/** A line for each message of each daemon. Errors and endless warnings are marked as failures. */
export function daemonLogsReport(cluster: string, logs: DaemonLogs, expected: readonly string[]): string {
  const lines = loggedMessages(logs).map(({ daemon, level, message, count, example }) => {
    const fails = (level >= ERROR || count > REPEATS_MAX) && !expected.includes(message);
    return `${fails ? FAILED : 'ok'} ${daemon} of cluster ${cluster} logged ${count} like ${example.slice(0, 1_000)}\n`;
  });
  return lines.join('');
}

/** @returns each with the time of its first record */
export function daemonLogFailures(report: string): readonly { text: string; atMs: number | undefined }[] {
  const failed = report.split('\n').filter((line) => line.startsWith(FAILED));
  return failed.map((line) => {
    const time = /"time":(\d+|"[^"]+")/.exec(line)?.[1];
    return { text: line.slice(FAILED.length + 1), atMs: time === undefined ? undefined : +new Date(JSON.parse(time)) };
  });
}

function loggedMessages(logs: DaemonLogs): readonly LoggedMessage[] {
  const messages = new Map<string, LoggedMessage>();
  for (const [daemon, text] of Object.entries(logs)) {
    for (const line of text.split('\n')) {
      // Not parsed as JSON: a daemon that was killed may have left half a line.
      const level = Number(/^\{"level":(\d+)/.exec(line)?.[1] ?? 0);
      if (level < WARNING) {
        continue;
      }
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
