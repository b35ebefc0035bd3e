// The logs of a machine's programs: the files of their pods, the journal, and an API server's audit log.
//
// Problem: a kubelet deletes the logs of a pod that is gone, and a machine that is off cannot be read at all.
// Idea: each log is copied into this process as it grows, and is read there. Its cursors count lines.

import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonLog, LogLines } from '@wherry/lab';
import type { Host, LogSource } from './installation.ts';
import { asJsonLine } from './log-lines.ts';
import type { ProgramMember } from './members.ts';
import { isUnit } from './observe.ts';

/** A copy is brought up to date at most this often. */
const FRESH_MS = 1000;
const CHARACTERS_MAX = 32 << 20;
/** How far back a copy begins, and the most that one update takes of a file or of the journal. */
const FILE_BYTES_MAX = 8 << 20;
const JOURNAL_LINES_MAX = 20_000;

export class LogCopy implements DaemonLog {
  readonly member: string;
  readonly name: string;
  readonly isAudit: boolean;
  readonly #source: LogSource;
  readonly #clock: Context['clock'];
  #lines: string[] = [];
  #characters = 0;
  /** The cursor of the first line that is kept. */
  #first = 0;
  /** The cursor before which the source has last skipped lines. */
  #skippedAt = -1;
  #updatedMs: number | undefined;
  #update: Promise<void> | undefined;

  constructor(member: string, source: LogSource, clock: Context['clock'], isAudit = false) {
    this.member = member;
    this.name = isAudit ? `${member}.audit` : member;
    this.isAudit = isAudit;
    this.#source = source;
    this.#clock = clock;
  }

  async end(): Promise<number> {
    await this.#updateAfter(0);
    // The next line has not been skipped, whatever came before it.
    this.#skippedAt = Math.min(this.#skippedAt, this.#first + this.#lines.length - 1);
    return this.#first + this.#lines.length;
  }

  async read(from: number): Promise<LogLines> {
    await this.#updateAfter(FRESH_MS);
    return this.#linesFrom(from);
  }

  async tail(count: number): Promise<LogLines> {
    return this.#linesFrom(Math.max(0, (await this.end()) - count));
  }

  /** Brings the copy up to date if it is in use, and older than this. A failure is left to its next reader. */
  async keepUp(ageMsMax: number): Promise<void> {
    if (this.#updatedMs !== undefined) {
      await this.#updateAfter(ageMsMax).catch(() => undefined);
    }
  }

  #linesFrom(from: number): LogLines {
    const lines = this.#lines.slice(Math.max(0, from - this.#first));
    return { lines, next: this.#first + this.#lines.length, isCut: from < this.#first || from <= this.#skippedAt };
  }

  async #updateAfter(ageMsMax: number): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    if (this.#update === undefined && (this.#updatedMs === undefined || nowMs - this.#updatedMs >= ageMsMax)) {
      this.#update = this.#append().finally(() => {
        this.#update = undefined;
      });
    }
    await this.#update;
  }

  async #append(): Promise<void> {
    const { lines, isCut } = await this.#source();
    this.#updatedMs = this.#clock.monotonicMs();
    if (isCut) {
      this.#skippedAt = this.#first + this.#lines.length;
    }
    for (const line of lines) {
      this.#lines.push(line);
      this.#characters += line.length;
    }
    let dropped = 0;
    while (this.#characters > CHARACTERS_MAX) {
      this.#characters -= this.#lines[dropped++]?.length ?? 0;
    }
    this.#lines.splice(0, dropped);
    this.#first += dropped;
  }
}

export function programLog(host: Host, { program, localName }: ProgramMember): LogSource {
  if (isUnit(program)) {
    return unlessOff(host, journal(host, program));
  }
  const pod = program === 'coredns' ? `${localName}_` : `${program}-`;
  const files = newLines(host, `/var/log/pods/kube-system_${pod}*/${program}/*.log*`);
  const join = recordJoiner();
  return unlessOff(host, async () => {
    const { lines, isCut } = await files();
    return { lines: lines.flatMap(join), isCut };
  });
}

/** @param path the API server's `--audit-log-path`. A rotation puts the time before the name's extension */
export function auditLog(host: Host, path: string): LogSource {
  return unlessOff(host, newLines(host, path.replace(/(\.[^./]*)?$/, '*$&')));
}

/** A machine that is off logs nothing, so a copy from before is complete. */
function unlessOff(host: Host, source: LogSource): LogSource {
  let hasRead = false;
  const isOff = async () => (await host.state()) !== 'running';
  return async () => {
    try {
      if (await isOff()) {
        throw new Failure(`The log is on ${host.name}, which does not run`);
      }
      const added = await source();
      hasRead = true;
      return added;
    } catch (error) {
      if (hasRead && (await isOff())) {
        return { lines: [], isCut: false };
      }
      throw error;
    }
  };
}

/** The oldest first. A file is known by its inode and its birth, since a rotation renames it. */
const LIST_FILES = `
IFS=
for file in $1; do
  case $file in *.gz | *.tmp) ;; *) [ ! -f "$file" ] || stat -c '%.6Y %i-%.9W %s %n' "$file" || true ;; esac
done | sort -n`;

/** Prints nothing if the file has been deleted or rotated since it was listed. */
const READ_FILE = `
[ -e "$1" ] || exit 0
exec <"$1"
[ "$(stat -L -c %i-%.9W /dev/stdin)" != "$2" ] || tail -c "+$3" | head -c "$4"`;

function newLines({ shells }: Host, pattern: string): LogSource {
  /** How many bytes of each file have been read. */
  let offsets = new Map<string, number>();
  return async () => {
    const next = new Map<string, number>();
    const parts: string[][] = [];
    let isCut = false;
    for (const [, id = '', size, path = ''] of (await shells.text(LIST_FILES, [pattern])).matchAll(FILE_ROW)) {
      const known = offsets.get(id) ?? 0;
      const wanted = known > Number(size) ? 0 : known;
      const start = Math.max(wanted, Number(size) - FILE_BYTES_MAX);
      const length = Number(size) - start;
      const args = [path, id, String(start + 1), String(length)];
      const bytes = length === 0 ? Buffer.alloc(0) : await shells.run(READ_FILE, args);
      const end = bytes.lastIndexOf('\n') + 1;
      // The limit has cut the first line.
      parts.push(
        bytes
          .toString('utf8', 0, end)
          .split('\n')
          .slice(start === wanted ? 0 : 1, -1),
      );
      isCut ||= start !== known;
      next.set(id, start + end);
    }
    offsets = next;
    return { lines: parts.flat(), isCut };
  };
}

const FILE_ROW = /^\S+ (\S+) (\d+) (.*)$/gm;

/** A runtime begins each record with its time, its stream, and `P` if the next one continues the line. */
export function recordJoiner(): (record: string) => readonly string[] {
  let begun = '';
  return (record) => {
    const [, time = '', tag, text = ''] = /^(\S+) \S+ ([FP]) ?(.*)$/s.exec(record) ?? [];
    const line = begun + text;
    begun = tag === 'P' ? line.slice(0, FILE_BYTES_MAX) : '';
    return tag === 'F' ? [asJsonLine(line, Date.parse(time))] : [];
  };
}

interface JournalEntry {
  readonly __CURSOR: string;
  readonly __REALTIME_TIMESTAMP: string;
  /** Bytes, if it is not printable. */
  readonly MESSAGE?: string | readonly number[] | null;
}

const JOURNAL = 'journalctl --quiet --all --output json --output-fields MESSAGE "$@"';

function journal({ shells }: Host, unit: string): LogSource {
  let cursor: string | undefined;
  return async () => {
    const range = cursor === undefined ? `--lines=${JOURNAL_LINES_MAX}` : `--after-cursor=${cursor}`;
    const rows = (await shells.text(JOURNAL, [`--unit=${unit}`, range])).split('\n').slice(0, -1);
    const entries = rows.map((row) => JSON.parse(row) as JournalEntry);
    const isCut = cursor === undefined && entries.length === JOURNAL_LINES_MAX;
    cursor = entries.at(-1)?.__CURSOR ?? cursor;
    const lines = entries.map(({ MESSAGE: text, __REALTIME_TIMESTAMP: atUs }) =>
      asJsonLine(typeof text === 'string' ? text : String(Buffer.from(text ?? [])), Math.floor(Number(atUs) / 1000)),
    );
    return { lines, isCut };
  };
}
