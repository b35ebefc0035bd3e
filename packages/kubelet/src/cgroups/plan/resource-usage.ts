// What a container or node uses, and how the kernel's control groups say so.

export interface MemoryUsage {
  readonly usageBytes: number;
  /** Usage without file pages that the kernel could drop at once. */
  readonly workingSetBytes: number;
  readonly rssBytes: number;
  readonly pageFaults: number;
  readonly majorPageFaults: number;
  /** undefined without a limit. */
  readonly limitBytes: number | undefined;
}

export interface ResourceUsage {
  readonly atMs: number;
  /** Since the container started, of all CPUs. */
  readonly cpuNanos: number;
  readonly memory: MemoryUsage;
  readonly processes: number;
}

/** A mounted hierarchy of control groups. */
export interface CgroupMount {
  /** Controllers of version 1; empty for version 2. */
  readonly controllers: readonly string[];
  /** Which group of the hierarchy is mounted: not the topmost one inside a container. */
  readonly root: string;
  readonly path: string;
}

/** Folders of one process's groups. */
export type CgroupPlace =
  | { readonly version: 1; readonly cpu: string; readonly memory: string }
  | { readonly version: 2; readonly path: string };

/** Larger ones are the kernel's way to say that there is none (cAdvisor's rule). */
const limitBytesMax = 2 ** 62;

/** @param mountInfo `/proc/self/mountinfo` */
export function cgroupMounts(mountInfo: string): readonly CgroupMount[] {
  return mountInfo.split('\n').flatMap((line) => {
    const [before = '', after = ''] = line.split(' - ');
    const [, , , root = '', path = ''] = before.split(' ');
    const [type, , options = ''] = after.split(' ');
    if (type === 'cgroup2') return [{ controllers: [], root, path }];
    return type === 'cgroup' ? [{ controllers: options.split(','), root, path }] : [];
  });
}

/**
 * @param processGroups `/proc/<pid>/cgroup`
 * @returns undefined when its CPU and memory are counted nowhere that is mounted
 */
export function cgroupPlace(mounts: readonly CgroupMount[], processGroups: string): CgroupPlace | undefined {
  const groups = processGroups.split('\n').map((line) => {
    const [, controllers = '', ...rest] = line.split(':');
    return { controllers: controllers.split(','), path: rest.join(':') };
  });
  const folder = (controller: string): string | undefined => {
    const group = groups.find(({ controllers }) => controllers.includes(controller));
    const mount = mounts.find(({ controllers }) =>
      controller === '' ? controllers.length === 0 : controllers.includes(controller),
    );
    return group === undefined || mount === undefined ? undefined : below(mount, group.path);
  };
  const [cpu, memory, unified] = [folder('cpuacct'), folder('memory'), folder('')];
  if (cpu !== undefined && memory !== undefined) return { version: 1, cpu, memory };
  return unified === undefined ? undefined : { version: 2, path: unified };
}

/**
 * The groups of everything in this container.
 * @returns undefined where the topmost groups of version 1 are the machine's; those of version 2 do not say whose they are
 */
export function containerPlace(mounts: readonly CgroupMount[]): CgroupPlace | undefined {
  const [cpu, memory] = ['cpuacct', 'memory'].map((name) =>
    mounts.find(({ controllers }) => controllers.includes(name)),
  );
  if (cpu !== undefined && memory !== undefined)
    return cpu.root === '/' || memory.root === '/' ? undefined : { version: 1, cpu: cpu.path, memory: memory.path };
  const unified = mounts.find(({ controllers }) => controllers.length === 0);
  return unified && { version: 2, path: unified.path };
}

function below(mount: CgroupMount, group: string): string {
  const inside = mount.root !== '/' && group.startsWith(mount.root) ? group.slice(mount.root.length) : group;
  return `${mount.path}${inside === '/' ? '' : inside}`;
}

/** `name value` on each line. */
function numbersOf(text: string): ReadonlyMap<string, number> {
  return new Map(
    text.split('\n').map((line) => {
      const space = line.indexOf(' ');
      return [line.slice(0, space), Number(line.slice(space + 1))];
    }),
  );
}

function memoryUsage(usageBytes: number, inactive: number, rest: Omit<MemoryUsage, 'usageBytes' | 'workingSetBytes'>) {
  const limited = rest.limitBytes !== undefined && rest.limitBytes < limitBytesMax;
  return {
    ...rest,
    usageBytes,
    workingSetBytes: Math.max(0, usageBytes - inactive),
    limitBytes: limited ? rest.limitBytes : undefined,
  };
}

/** @param usage `memory.usage_in_bytes` @param limit `memory.limit_in_bytes` @param stat `memory.stat` */
export function memoryOfVersion1(usage: string, limit: string, stat: string): MemoryUsage {
  const numbers = numbersOf(stat);
  const total = (name: string) => numbers.get(`total_${name}`) ?? numbers.get(name) ?? 0;
  return memoryUsage(Number(usage), total('inactive_file'), {
    rssBytes: total('rss'),
    pageFaults: total('pgfault'),
    majorPageFaults: total('pgmajfault'),
    limitBytes: Number(limit),
  });
}

/** @param current `memory.current` @param max `memory.max` @param stat `memory.stat` */
export function memoryOfVersion2(current: string, max: string, stat: string): MemoryUsage {
  const numbers = numbersOf(stat);
  return memoryUsage(Number(current), numbers.get('inactive_file') ?? 0, {
    rssBytes: numbers.get('anon') ?? 0,
    pageFaults: numbers.get('pgfault') ?? 0,
    majorPageFaults: numbers.get('pgmajfault') ?? 0,
    limitBytes: max.trim() === 'max' ? undefined : Number(max),
  });
}

/** @param stat `cpu.stat` of version 2 */
export function cpuNanosOfVersion2(stat: string): number {
  return (numbersOf(stat).get('usage_usec') ?? 0) * 1000;
}

/** @param events `memory.events` or `memory.events.local` of version 2 */
export function oomKillsOf(events: string): number {
  return numbersOf(events).get('oom_kill') ?? 0;
}

const nothing: ResourceUsage = {
  atMs: 0,
  cpuNanos: 0,
  memory: { usageBytes: 0, workingSetBytes: 0, rssBytes: 0, pageFaults: 0, majorPageFaults: 0, limitBytes: undefined },
  processes: 0,
};

/** Together. The sum has no limit: each of them has its own. */
export function sumUsage(usages: readonly ResourceUsage[]): ResourceUsage {
  return usages.reduce(
    (sum, one) => ({
      atMs: Math.max(sum.atMs, one.atMs),
      cpuNanos: sum.cpuNanos + one.cpuNanos,
      memory: {
        usageBytes: sum.memory.usageBytes + one.memory.usageBytes,
        workingSetBytes: sum.memory.workingSetBytes + one.memory.workingSetBytes,
        rssBytes: sum.memory.rssBytes + one.memory.rssBytes,
        pageFaults: sum.memory.pageFaults + one.memory.pageFaults,
        majorPageFaults: sum.memory.majorPageFaults + one.memory.majorPageFaults,
        limitBytes: undefined,
      },
      processes: sum.processes + one.processes,
    }),
    nothing,
  );
}

export interface InterfaceCounters {
  readonly name: string;
  readonly rxBytes: number;
  readonly rxPackets: number;
  readonly rxErrors: number;
  readonly rxDropped: number;
  readonly txBytes: number;
  readonly txPackets: number;
  readonly txErrors: number;
  readonly txDropped: number;
}

/** @param netDev `/proc/<pid>/net/dev`; loopback interfaces are left out */
export function interfaceCounters(netDev: string): readonly InterfaceCounters[] {
  return netDev.split('\n').flatMap((line) => {
    const [name = '', counters] = line.split(':');
    if (counters === undefined || name.trim() === 'lo') return [];
    const numbers = counters.trim().split(/\s+/).map(Number);
    const [rxBytes = 0, rxPackets = 0, rxErrors = 0, rxDropped = 0, , , , , ...sent] = numbers;
    const [txBytes = 0, txPackets = 0, txErrors = 0, txDropped = 0] = sent;
    const received = { rxBytes, rxPackets, rxErrors, rxDropped };
    return [{ name: name.trim(), ...received, txBytes, txPackets, txErrors, txDropped }];
  });
}
