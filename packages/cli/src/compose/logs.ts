// The logs of a Compose project. The engine keeps what its daemons print, and an API server's audit log is a file.
import { Readable } from 'node:stream';
import type { DaemonLog, LogLines } from '@wherry/lab';
import { demultiplex } from '../container/exec.ts';
import type { Project, Service } from './project.ts';

/** The engine reads a log from its start, unless it is asked for the last lines. So ever more of those are asked for. */
const TAILS = [200, 5_000, 200_000] as const;
const AUDIT_BYTES_MAX = 64 << 20;
const AUDIT_TAIL_BYTES_MAX = 8 << 20;

export async function composeLogs(project: Project): Promise<readonly DaemonLog[]> {
  return (await project.services()).flatMap((service) => [
    ...service.daemons.map(({ name }) => printedLog(project, service, name)),
    ...(service.role === 'apiserver' ? [auditLog(project, service)] : []),
  ]);
}

/** The last line that is not one of those that keep.sh adds. */
export async function lastLogLine(project: Project, service: Service, member: string): Promise<string> {
  const { lines } = await printedLog(project, service, member).tail(3);
  return lines.findLast((line) => !line.includes('"delayMs"') && !line.includes('"by":')) ?? 'it has logged nothing';
}

/** The cursors of this log are the engine's timestamps, in microseconds. */
function printedLog(project: Project, service: Service, member: string): DaemonLog {
  const kind = service.daemons.find(({ name }) => name === member)?.kind;
  // The daemons of a worker print to one log.
  const component = new RegExp(`"component":"(kube-)?${kind}"`);
  const isOwn = (line: string) => service.daemons.length === 1 || component.test(line);
  async function read(from: number, count = Number.POSITIVE_INFINITY): Promise<LogLines> {
    let result: LogLines = { lines: [], next: from, isCut: false };
    for (const tail of TAILS) {
      const since = `${Math.floor(from / 1e6)}.${String(from % 1e6).padStart(6, '0')}000`;
      const options = { stdout: true, stderr: true, timestamps: true, follow: false, tail, since } as const;
      const { lines, next = from, entries } = await parseLog(await project.containerOf(service).logs(options));
      const own = lines.filter(isOwn);
      result = {
        lines: own.slice(Math.max(0, own.length - count)),
        next,
        isCut: entries >= tail && own.length < count,
      };
      if (!result.isCut) {
        break;
      }
    }
    return result;
  }
  return {
    member,
    name: member,
    end: async () => (await read(0, 0)).next,
    read: (from) => read(from),
    tail: (count) => read(0, count),
  };
}

/**
 * Joins the entries into which the engine splits a long line. Each entry begins with its time.
 * @returns also the cursor after the last whole line, if there is one
 */
export async function parseLog(body: Buffer): Promise<{ lines: readonly string[]; next?: number; entries: number }> {
  const lines: string[] = [];
  let pieces: Buffer[] = [];
  let entries = 0;
  let lastTime: string | undefined;
  for await (const { bytes } of demultiplex(Readable.from([Buffer.from(body)]))) {
    const space = bytes.indexOf(' ');
    entries++;
    pieces.push(bytes.subarray(space + 1));
    if (bytes.at(-1) === 0x0a) {
      lines.push(Buffer.concat(pieces).toString().slice(0, -1));
      pieces = [];
      lastTime = bytes.toString('latin1', 0, space);
    }
  }
  // A time has nine decimals, of which `Date` takes three.
  const next = lastTime && Date.parse(lastTime) * 1000 + Number(lastTime.slice(23, 26)) + 1;
  return { lines, entries, ...(next && { next }) };
}

/** A cursor has the file's inode above its offset in bytes, so that a reader notices a rotation. */
function auditLog(project: Project, service: Service): DaemonLog {
  const path = `/var/lib/wherry/logs/${service.name}.audit.log`;
  async function bounds() {
    const text = await project.succeed(service, `if [ -e ${path} ]; then stat -c '%i %s' ${path}; fi`);
    const [inode = 0, size = 0] = text.split(' ').map(Number);
    const first = (inode % 2 ** 20) * 2 ** 32;
    return { first, end: first + size };
  }
  async function read(from: number, bytesMax: number): Promise<LogLines> {
    const { first, end } = await bounds();
    const wanted = from < first || from > end ? first : from;
    const start = Math.max(wanted, end - bytesMax);
    const script = `tail -c +${start - first + 1} ${path} | head -c ${end - start}`;
    const lines = (start === end ? '' : await project.succeed(service, script)).split('\n');
    const next = end - Buffer.byteLength(lines.pop() ?? '');
    // The limit has cut the first line.
    return { lines: start === wanted ? lines : lines.slice(1), next, isCut: start !== (from || first) };
  }
  return {
    member: service.name,
    name: path,
    isAudit: true,
    end: async () => (await bounds()).end,
    read: (from) => read(from, AUDIT_BYTES_MAX),
    async tail(count) {
      const { lines, next, isCut } = await read(0, AUDIT_TAIL_BYTES_MAX);
      return { lines: lines.slice(Math.max(0, lines.length - count)), next, isCut: isCut && lines.length < count };
    },
  };
}
