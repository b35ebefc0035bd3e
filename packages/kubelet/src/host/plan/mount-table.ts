// The kernel's table of mounts (/proc/<pid>/mountinfo, proc(5)).

export interface MountEntry {
  readonly id: string;
  /** The mount that holds its mount point. */
  readonly parentId: string;
  readonly point: string;
  /** `major:minor` of the file system. */
  readonly device: string;
  /** Which part of the file system is mounted. */
  readonly root: string;
  /** Mounts below it propagate to its peer group. */
  readonly shared: boolean;
  /** Whether the mount receives mounts from a master (a slave mount). */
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
      const [id = '', parentId = '', device = '', root = '', point = '', , ...optional] = before.split(' ');
      const [type = '', source = '', options = ''] = after.split(' ');
      return {
        id,
        parentId,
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

/**
 * Leaves out the mounts that no path leads to, because a later mount covers a folder above them. The kernel still lists
 * them, but their mount points are ordinary folders now. Mounts that are stacked on one point all stay.
 */
export function reachableMounts(table: readonly MountEntry[]): readonly MountEntry[] {
  const byId = new Map(table.map((entry) => [entry.id, entry]));
  const places = new Set(table.map(({ parentId, point }) => `${parentId} ${point}`));
  const isHidden = (entry: MountEntry): boolean => {
    // A process keeps its root, so a mount on `/` hides nothing.
    for (let end = entry.point.lastIndexOf('/'); end > 0; end = entry.point.lastIndexOf('/', end - 1)) {
      if (places.has(`${entry.parentId} ${entry.point.slice(0, end)}`)) {
        return true;
      }
    }
    const parent = byId.get(entry.parentId);
    return parent !== undefined && parent !== entry && isHidden(parent);
  };
  return table.filter((entry) => !isHidden(entry));
}

/** The mount that holds a path: the innermost one, and the last of several on one mount point. */
export function mountAt(table: readonly MountEntry[], path: string): MountEntry | undefined {
  let found: MountEntry | undefined;
  for (const entry of table) {
    const covers = entry.point === '/' || path === entry.point || path.startsWith(`${entry.point}/`);
    if (covers && (found === undefined || entry.point.length >= found.point.length)) {
      found = entry;
    }
  }
  return found;
}
