// The names of rotated audit logs. Upstream: the library lumberjack, backupName and millRunOnce.
import { timestampOfFormerBackup } from '../storage/migrate.ts';

const DAY_MS = 86_400_000;
const COMPRESSED = '.gz';
const timestamp = /^(\d{4}-\d\d-\d\d)T(\d\d)-(\d\d)-(\d\d\.\d{3})$/;

export interface Retention {
  /** Limits on the number and age of rotated files; 0 for no limit. */
  readonly maxBackups: number;
  readonly maxAgeDays: number;
}

/** `audit-2026-01-02T15-04-05.000.log` for `audit.log`, in UTC. */
export function backupName(logName: string, nowMs: number): string {
  const [stem, extension] = splitName(logName);
  return `${stem}-${timestampOf(nowMs)}${extension}`;
}

/** Returns the files that are backups of the log, and too old or too many. A backup's name tells its age. */
export function expiredBackups(
  logName: string,
  fileNames: readonly string[],
  { maxBackups, maxAgeDays }: Retention,
  nowMs: number,
): readonly string[] {
  const backups = fileNames.flatMap((name) => {
    const timeMs = rotationTimeMs(logName, name);
    return timeMs === undefined ? [] : [{ name, timeMs }];
  });
  // A backup and its compressed copy count once.
  const newestFirst = [...new Set(backups.map(({ timeMs }) => timeMs))].sort((a, b) => b - a);
  const kept = new Set(maxBackups > 0 ? newestFirst.slice(0, maxBackups) : newestFirst);
  const isTooOld = (timeMs: number): boolean => maxAgeDays > 0 && nowMs - timeMs > maxAgeDays * DAY_MS;
  return backups.filter(({ timeMs }) => !kept.has(timeMs) || isTooOld(timeMs)).map(({ name }) => name);
}

function rotationTimeMs(logName: string, name: string): number | undefined {
  const text = timestampIn(logName, name) ?? timestampOfFormerBackup(logName, name);
  if (text === undefined || !timestamp.test(text)) {
    return undefined;
  }
  const timeMs = Date.parse(text.replace(timestamp, '$1T$2:$3:$4Z'));
  // JavaScript takes February 30 for a day in March.
  return !Number.isNaN(timeMs) && timestampOf(timeMs) === text ? timeMs : undefined;
}

function timestampIn(logName: string, name: string): string | undefined {
  const [stem, extension] = splitName(logName);
  const prefix = `${stem}-`;
  const suffix = [extension + COMPRESSED, extension].find((each) => name.endsWith(each));
  if (!name.startsWith(prefix) || suffix === undefined) {
    return undefined;
  }
  return name.slice(prefix.length, name.length - suffix.length);
}

function timestampOf(timeMs: number): string {
  return new Date(timeMs).toISOString().replaceAll(':', '-').replace('Z', '');
}

function splitName(name: string): readonly [stem: string, extension: string] {
  const dot = name.lastIndexOf('.');
  return dot < 0 ? [name, ''] : [name.slice(0, dot), name.slice(dot)];
}
