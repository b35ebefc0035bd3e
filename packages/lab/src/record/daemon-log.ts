import { messageOf } from '@wherry/formats';
import type { LogText } from './log-event.ts';

export interface DaemonLog {
  /** The daemon that writes it. */
  readonly member: string;
  /** Unique among the cluster's logs. */
  readonly name: string;
  /** Set for an API server's audit log. */
  readonly isAudit?: boolean;
  /** The cursor after the last line. The first line is at 0. */
  end(): Promise<number>;
  /** The complete lines from a cursor on. */
  read(from: number): Promise<LogLines>;
  /** The last complete lines. */
  tail(count: number): Promise<LogLines>;
  /** The lines that rotations have moved to other files, which `read` does not give. */
  older?(): Promise<readonly string[]>;
}

export interface LogLines {
  readonly lines: readonly string[];
  /** The cursor after them. */
  readonly next: number;
  /** Lines that were asked for are gone, before the first of these. */
  readonly isCut: boolean;
}

/** What these logs still have. One that cannot be read has the reason in place of its lines. */
export async function readLogs(logs: readonly DaemonLog[]): Promise<readonly LogText[]> {
  const texts: LogText[] = [];
  for (const log of logs) {
    const { member } = log;
    try {
      const older = (await log.older?.()) ?? [];
      const { lines, isCut } = await log.read(0);
      texts.push({ member, lines: [...older, ...lines], isCut });
    } catch (error) {
      texts.push({ member, lines: [], problem: messageOf(error) });
    }
  }
  return texts;
}
