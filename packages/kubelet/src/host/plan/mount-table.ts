// The kernel's table of mounts (/proc/<pid>/mountinfo, proc(5)).

export interface MountEntry {
  readonly point: string;
  /** `major:minor` of the file system. */
  readonly device: string;
  /** Which part of the file system is mounted. */
  readonly root: string;
  /** Mounts below it propagate to its peer group. */
  readonly shared: boolean;
  /** It receives mounts from a master (a slave mount). */
  readonly follows: boolean;
  readonly type: string;
  readonly source: string;
  /** The file system's options, such as `seclabel` or `upperdir=/a`. */
  readonly options: readonly string[];
}

const unescaped = (text: string): string =>
  text.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

export function parseMountTable(text: string): readonly MountEntry[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [before = '', after = ''] = line.split(' - ');
      const [, , device = '', root = '', point = '', , ...optional] = before.split(' ');
      const [type = '', source = '', options = ''] = after.split(' ');
      return {
        point: unescaped(point),
        device,
        root: unescaped(root),
        shared: optional.some((field) => field.startsWith('shared:')),
        follows: optional.some((field) => field.startsWith('master:')),
        type,
        source: unescaped(source),
        options: options.split(',').map(unescaped),
      };
    });
}

/** The mount that holds a path: the innermost one, and the last of several on one mount point. */
export function mountAt(table: readonly MountEntry[], path: string): MountEntry | undefined {
  let found: MountEntry | undefined;
  for (const entry of table) {
    const covers = entry.point === '/' || path === entry.point || path.startsWith(`${entry.point}/`);
    if (covers && (found === undefined || entry.point.length >= found.point.length)) found = entry;
  }
  return found;
}
